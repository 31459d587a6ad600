/** The choice of an incident: one suggestion, those that concern this learner, and two folds for the rest. */
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { AttemptDetail } from '#domain/work/attempt/detail.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import type { Arranged } from './incident-groups.ts';
import { IncidentList } from './incident-list.tsx';
import { aboutRow, type IncidentRow } from './incident-rows.ts';
import { OpenAnalysis } from './open-analysis.tsx';
import { PersonalForm } from './personal-form.tsx';

export interface IncidentsProps extends Arranged {
  open: AttemptDetail | null;
  titles: IncidentTitles;
  /** The learner has submitted no analysis yet. */
  isFirst: boolean;
  inCohort: boolean;
  /** The names of their cohorts that set this kata, but give no points for an outage of their own choice. */
  withoutPoints: string[];
}

export function Incidents({
  open,
  titles,
  suggested,
  isFirst,
  groups,
  others,
  inCohort,
  withoutPoints,
}: IncidentsProps) {
  return (
    <section aria-labelledby="incidents" className="min-w-0">
      <h2 id="incidents">Choose an incident</h2>
      {open ? (
        <OpenAnalysis attempt={open} titles={titles} />
      ) : (
        suggested && <Suggested row={suggested} isFirst={isFirst} />
      )}
      <p className="mt-3 text-13 text-ink-2">
        New to the terms? <Link href="/spotting">Warm up with the quiz</Link>: name the concept behind a short story.
      </p>
      {groups.map(({ title, note, rows }, index) => (
        <section key={index} aria-label={title} className="mt-6">
          <h3 className="mb-1 wrap-anywhere">{title}</h3>
          {note && <p className="mb-2 text-13 text-ink-2">{note}</p>}
          <IncidentList rows={rows} />
        </section>
      ))}
      <div className="verdict-folds">
        {others.length > 0 && (
          <Fold title="More incidents" aside={String(others.length)}>
            <IncidentList rows={others} />
          </Fold>
        )}
        <PersonalForm title="An outage of your own choice">
          <p className="mt-1 mb-3 max-w-[68ch] text-13 text-ink-2">
            Any report that says what failed and why will do. You answer the same six questions, but there are no model
            answers, so the site can’t check your claims.{' '}
            {inCohort ? 'Only you and your instructors see' : 'While you learn on your own, only you see'} the title,
            the link and your analysis.
          </p>
          {withoutPoints.length > 0 && (
            <p className="note note-ochre mb-3 wrap-anywhere">
              It takes you towards the completion standard, but earns no points in {listedNames(withoutPoints)}.
            </p>
          )}
        </PersonalForm>
      </div>
    </section>
  );
}

function Suggested({ row, isFirst }: { row: IncidentRow; isFirst: boolean }) {
  return (
    <div className="mt-3 flex flex-wrap items-center gap-x-6 gap-y-3">
      <p id="suggested" className="min-w-0 grow basis-64">
        <span className="block text-12 text-ink-2">A good {isFirst ? 'first' : 'next'} incident</span>
        <bdi className="font-medium wrap-anywhere">{row.title}</bdi>
        <span className="block text-12 text-ink-3">{aboutRow(row)}</span>
      </p>
      <Link
        className={buttonClass({ look: 'primary' })}
        href={`/katas/outage-postmortem/${row.slug}`}
        aria-describedby="suggested"
      >
        Open this incident
      </Link>
    </div>
  );
}
