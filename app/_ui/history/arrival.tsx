/** Marks a pasted submission, for instructors. */
import { ClipboardPaste } from 'lucide-react';
import { smallIcon } from '../signs/icon.ts';

export const PastedShare = ({ percent }: { percent: number }) => (
  <span className="inline-flex items-center gap-1.5">
    <ClipboardPaste {...smallIcon} />
    Pasted: {percent}% of the code was inserted in bulk
  </span>
);

/** A compact sign for a pasted pass, for places with no room for words. */
export const PastedSign = () => (
  <span className="inline-flex align-middle text-ink-3" title="Pasted">
    <ClipboardPaste {...smallIcon} />
    <span className="sr-only">Pasted</span>
  </span>
);
