/** A row that unfolds. It needs no script, and paper shows it unfolded. */
import { ChevronRight } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { smallIcon } from '../signs/icon.ts';

interface FoldProps extends Omit<ComponentProps<'details'>, 'title'> {
  title: ReactNode;
  /** Quiet text at the row's end, such as a count. */
  aside?: ReactNode;
}

export function Fold({ title, aside, children, ...details }: FoldProps) {
  return (
    <details className="verdict-fold" {...details}>
      <summary className="verdict-fold-head">
        <ChevronRight {...smallIcon} />
        <span className="grow">{title}</span>
        {aside && <span className="num font-normal text-ink-3">{aside}</span>}
      </summary>
      {children}
    </details>
  );
}
