/** A native select in the site's look, which fills its column. */
import { ChevronDown } from 'lucide-react';
import type { ComponentProps } from 'react';
import { smallIcon } from '#ui/signs/icon.ts';

export function Select(props: ComponentProps<'select'>) {
  return (
    <span className="select w-full">
      <select className="w-full min-w-0 truncate" {...props} />
      <ChevronDown {...smallIcon} />
    </span>
  );
}
