/** A row that unfolds. It needs no script, and paper shows it unfolded. */
import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { smallIcon } from '../signs/icon.ts';

interface FoldProps {
  title: string;
  /** Quiet text at the row's end, such as a count. */
  aside?: string;
  open?: boolean;
  children: ReactNode;
}

export function Fold({ title, aside, open, children }: FoldProps) {
  return (
    <details className="verdict-fold" open={open}>
      <summary className="verdict-fold-head">
        <ChevronRight {...smallIcon} />
        <span className="grow">{title}</span>
        {aside && <span className="num font-normal text-ink-3">{aside}</span>}
      </summary>
      {children}
    </details>
  );
}
