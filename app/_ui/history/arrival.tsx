/** How the text of a submission arrived, for instructors. */
import { ClipboardPaste } from 'lucide-react';
import { arrivalWords, isPasted } from '#content/attempt/arrival.ts';
import { smallIcon } from '../signs/icon.ts';

/** Renders nothing for a submission from before this was recorded. */
export function Arrival({ pastedPercent }: { pastedPercent: number | null }) {
  const words = arrivalWords(pastedPercent);
  if (words === null) return null;
  return (
    <span className="inline-flex items-center gap-1.5" data-arrival={isPasted(pastedPercent) ? 'pasted' : 'typed'}>
      {isPasted(pastedPercent) && <ClipboardPaste {...smallIcon} />}
      {words}
    </span>
  );
}

/** A compact sign for a pasted pass, for places with no room for words. */
export const PastedSign = () => (
  <span className="inline-flex align-middle text-ink-3" title="Pasted" data-arrival="pasted">
    <ClipboardPaste {...smallIcon} />
    <span className="sr-only">Pasted</span>
  </span>
);
