/** The facts of an incident and their source. A page may show nothing more before an analysis is submitted. */
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { OwnReport } from '#server/cohorts/incident/own.ts';
import { Markdown } from '#ui/kata-text/markdown.tsx';
import { Fold } from '#ui/prompt/prompt-view.tsx';
import { dayOf } from '#ui/prose/incident-name.ts';
import { ReportButton } from '../../_choose/report-button.tsx';

const extents: Record<Incident['sources'][number]['read'], string> = {
  whole: 'in full',
  'nearly whole': 'almost in full',
  most: 'most of it',
  'in part': 'in part',
  opening: 'opening only',
  excerpts: 'excerpts only',
};

const copies: Record<Incident['sources'][number]['copy'], string> = {
  publisher: 'on the publisher’s site',
  archive: 'in an archived copy',
  retelling: 'from a second-hand account',
};

export function IncidentFacts({ incident }: { incident: Incident }) {
  const { publisher, url, duration, summary, labels = [] } = incident;
  return (
    <>
      <p className="mt-1 text-13 text-ink-2">
        {publisher}, {dayOf(incident)}
        <span className="block">Length of outage: {duration}</span>
      </p>
      <ReportButton url={url} />
      {labels.map((label) => (
        <p key={label} className="note my-3">
          {label}
        </p>
      ))}
      <h3 className="quiet-h">What happened, in our words</h3>
      <div className="prose prose-close">
        <Markdown text={summary} />
      </div>
    </>
  );
}

export function IncidentSources({ incident: { sources, published } }: { incident: Incident }) {
  return (
    <Fold title="Our summary" inside="the sources that we read for it">
      <ul className="lines">
        {sources.map(({ what, url: source, read, copy }) => (
          <li key={`${what} ${source}`}>
            <span>
              {source === undefined ? (
                what
              ) : (
                <a href={source} target="_blank" rel="noopener noreferrer">
                  {what}
                </a>
              )}
              <span className="text-ink-3">
                , {extents[read]}, {copies[copy]}
              </span>
            </span>
          </li>
        ))}
      </ul>
      <p className="mt-3 text-12 text-ink-3">Report published {published}.</p>
    </Fold>
  );
}

/** The report of an instructor's own incident. Its link and text are hostile, so the text is never read as markup.
 * `report` is null if the learner is no longer in its cohort. */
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
      {url !== null && <ReportButton url={url} />}
      {text !== null && <p className="prose prose-close as-typed mt-3">{visibleText(text)}</p>}
    </>
  );
}
