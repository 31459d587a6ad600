/** A reviewer's remark, in the margin beside its subject or below the whole text. */
import { visibleText } from '#content/words/visible-text.ts';

export interface Remark {
  /** A rubric line's id, or '' for the whole text. */
  line: string;
  text: string;
  /** The author, if there is one to name. */
  by?: string;
}

export function RemarkNote({ remark: { text, by } }: { remark: Remark }) {
  return (
    <div role="note" className="remark">
      <p dir="auto" className="whitespace-pre-line">
        {visibleText(text)}
      </p>
      {by !== undefined && (
        <span className="text-12 text-ink-3">
          <bdi>{visibleText(by)}</bdi>
        </span>
      )}
    </div>
  );
}
