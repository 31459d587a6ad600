/** What a submission threw. A Python traceback has a line per call, so line breaks and indentation stay. */
import { visibleText } from '#content/words/visible-text.ts';

export const Thrown = ({ error }: { error: string }) => (
  <p className="explain mt-2 font-mono text-13 whitespace-pre-wrap" translate="no">
    {visibleText(error)}
  </p>
);
