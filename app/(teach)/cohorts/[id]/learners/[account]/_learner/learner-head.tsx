/** The learner's name and cohort, why they need help now, and who else sees this page. */
import { Eye } from 'lucide-react';
import type { StuckWords } from '#content/trouble/stuck-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { extraWords } from '#contract/teaching/extra-time.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import type { Absence, LearnerSheet } from '#server/summaries/learner/sheet.ts';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Moment } from '#ui/time/moment.tsx';

interface LearnerHeadProps {
  place: LearnerPlace;
  sheet: Pick<LearnerSheet, 'entry' | 'absences'>;
  /** Null when learners view their own page. */
  cohortHref: string | null;
  stuck: readonly StuckWords[];
}

/** The cohort's log has the earlier ones. */
const absencesMax = 3;

const Away = ({ absence: { leftAt, rejoinedAt } }: { absence: Absence }) => (
  <>
    Left {leftAt && <Moment ms={leftAt.getTime()} />} and rejoined <Moment ms={rejoinedAt.getTime()} />.{' '}
  </>
);

export function LearnerHead({ place, sheet: { entry, absences }, cohortHref, stuck }: LearnerHeadProps) {
  const { name, cohort, joinedAt, leftAt, own, shares, gradesStay } = place;
  const extra = leftAt ? null : extraWords(place.extra);
  const cohortName = <bdi>{visibleText(cohort.name)}</bdi>;
  return (
    <div className="min-w-0 grow">
      <h1 className="wrap-anywhere">
        <bdi>{visibleText(name)}</bdi>
      </h1>
      <p className="mt-0.5 text-ink-2">
        {cohortHref ? <Link href={cohortHref}>{cohortName}</Link> : cohortName}, joined{' '}
        <Moment ms={joinedAt.getTime()} />.{' '}
        {absences.length > absencesMax && `Rejoined ${absences.length} times in all. `}
        {absences.slice(-absencesMax).map((absence) => (
          <Away key={absence.rejoinedAt.getTime()} absence={absence} />
        ))}
        {leftAt && (
          <>
            <b className="font-medium text-ink">
              Left <Moment ms={leftAt.getTime()} />.
            </b>{' '}
          </>
        )}
        {entry?.studentId && (
          <>
            Student ID: <bdi className="wrap-anywhere">{visibleText(entry.studentId)}</bdi>.{' '}
          </>
        )}
        {entry?.section && (
          <>
            Section: <bdi className="wrap-anywhere">{visibleText(entry.section)}</bdi>.{' '}
          </>
        )}
        {(shares || leftAt) && (
          <span className="whitespace-nowrap print:hidden">
            <Eye {...smallIcon} className="mr-1 ml-2 inline align-[-2px] max-wide:ml-0" />
            {own ? 'Your instructors can see this page.' : 'The learner can also see this page.'}
          </span>
        )}
      </p>
      {shares && !gradesStay && (
        <p className="text-13 text-ink-2">
          On the earlier terms: these grades go if {own ? 'you' : 'they'} leave or the cohort is archived.{' '}
          {own ? 'You' : 'They'} can accept the new terms in Settings.
        </p>
      )}
      <p role="status" className="text-13 text-ink-2">
        {extra !== null && `Timed attempts are extended by ${extra}.`}
      </p>
      {stuck.length > 0 && (
        <ul className="mt-2 grid gap-1 text-13" aria-label="Why they need help">
          {stuck.map(({ mark, why }) => (
            <li key={mark} className="flex flex-wrap items-baseline gap-x-2">
              <span className="tag tag-ochre font-medium">{mark}</span>
              <span className="min-w-0 wrap-anywhere text-ink-2">{why}</span>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
