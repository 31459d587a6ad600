/** Hints that broke no rule but may explain the result, such as a global that the submission failed to find. */
import { visibleText } from '#content/words/visible-text.ts';
import type { Remark } from '#contract/verdict/verdict.ts';
import { type LineLinks, Place } from './ending-view.tsx';

export function Remarks({ remarks, ...links }: { remarks: readonly Remark[] | undefined } & LineLinks) {
  if (!remarks?.length) return null;
  return (
    <ul className="note note-shu my-3 flex-col gap-2" aria-label="Notes on your code">
      {remarks.map(({ message, line }, index) => (
        <li key={index}>
          <p>{visibleText(message)}</p>
          <Place line={line} {...links} />
        </li>
      ))}
    </ul>
  );
}
