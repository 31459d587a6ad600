import { ChevronDown } from 'lucide-react';
import type { ComponentProps } from 'react';
import { smallIcon } from '#ui/signs/icon.ts';

export function Choice({ onChoose, ...rest }: ComponentProps<'select'> & { onChoose: (value: string) => void }) {
  return (
    <span className="select max-w-44">
      <select className="w-full truncate" {...rest} onChange={({ target }) => onChoose(target.value)} />
      <ChevronDown {...smallIcon} />
    </span>
  );
}
