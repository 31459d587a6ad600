/** The report of an instructor's own incident. Its link and text are hostile, so the text is never read as markup. */
import { visibleText } from '#content/words/visible-text.ts';
import type { OwnReport } from '#server/incident/select-own.ts';
import { ReportLink } from './incident-facts.tsx';

/** `report` is null if the learner is no longer in its cohort. */
export function OwnIncidentReport({ report }: { report: OwnReport | null }) {
  if (report === null)
    return (
      <p className="note mt-2">
        Only the cohort that set this incident can read it, and you’ve left that cohort or it has been archived. Your
        own work is safe, and you can finish an open attempt.
      </p>
    );
  const { url, text } = report;
  return (
    <>
      <p className="mt-1 text-13 text-ink-2">Set by your instructor. Only your cohort can read it.</p>
      {url !== null && <ReportLink url={url} />}
      {text !== null && <p className="prose prose-close as-typed mt-3">{visibleText(text)}</p>}
    </>
  );
}
