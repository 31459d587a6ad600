/** The next step, with the page's only filled button. */
import { inCohort, lateRule, pointsWords } from '#app/(learn)/_course/grade-words.ts';
import type { RepeatLink } from '#content/standing/next-step.ts';
import type { CalendarEntry } from '#server/cohorts/assignment/calendar.ts';
import { isWorthShowing } from '#server/cohorts/assignment/own-grade.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { SpaceTimeThumbnail } from '#ui/execution/diagram/thumbnail.tsx';
import { KataPicture } from '#ui/map/kata-picture.tsx';
import { BudgetChart } from '#ui/verdict/budget/budget-chart.tsx';
import { AssignmentDate } from '../course/assignment-date.tsx';
import type { Home } from '../state/load-home.ts';
import { nextWords } from './next-words.tsx';

export function NextPanel({ home }: { home: Home }) {
  const { next, violation, repeat, katas } = home;
  const slug = next.kind === 'advance' ? next.step.kata : next.kind === 'exam' ? null : next.kata.slug;
  const pictured = katas.find((kata) => kata.slug === slug && !kata.own);
  const dated = next.kind === 'advance' ? datedWork(home, slug) : undefined;
  const { title, text, act, href } = nextWords(home);
  const mend = next.kind === 'advance' ? next.mend : null;
  return (
    <section
      aria-labelledby="next"
      className="mt-5 mb-2 flex items-center gap-6 rounded-2 border border-line bg-panel px-5 py-4 max-wide:-mx-4 max-wide:mt-4 max-wide:flex-col max-wide:items-stretch max-wide:gap-3 max-wide:rounded-none max-wide:border-x-0 max-wide:px-4"
    >
      {violation?.budget ? (
        <div className="w-56 flex-none max-wide:order-2 max-wide:w-auto">
          <BudgetChart budget={violation.budget} />
        </div>
      ) : violation ? (
        <div className="flex-none max-wide:order-2 max-wide:self-center">
          <SpaceTimeThumbnail
            {...violation.counterexample}
            id="next-diagram"
            title="Space-time diagram of the counterexample"
          />
        </div>
      ) : (
        pictured && (
          <div className="w-60 flex-none max-wide:hidden">
            <KataPicture slug={pictured.slug} />
          </div>
        )
      )}
      <div className="min-w-0 flex-1 wrap-anywhere">
        <h2 id="next">{title}</h2>
        {dated && (
          <div className="mt-1 flex flex-wrap gap-x-3 text-13">
            <AssignmentDate date={dated.date!} />
            {isWorthShowing(dated.grade) && <b>{pointsWords(dated.grade) + inCohort(dated.grade)}</b>}
            {dated.grade.lateness === 'overdue' && lateRule(dated.grade)}
          </div>
        )}
        <p className="mt-0.5 max-w-[80ch] text-ink-2">{text}</p>
        <p className="mt-3 flex flex-wrap gap-2">
          <Link href={href} className={buttonClass({ look: 'primary' }, 'max-wide:flex-1')}>
            {act}
          </Link>
          {mend && (
            <Link href={`/submissions/${mend.id}`} className={buttonClass({ look: 'ghost' }, 'max-wide:flex-1')}>
              {violation && !violation.budget ? 'Step through the counterexample' : 'View verdict'}
            </Link>
          )}
        </p>
      </div>
      {repeat && <Repeat {...repeat} />}
    </section>
  );
}

/** The assignment whose date is the reason for the step. */
const datedWork = ({ course }: Home, kata: string | null): CalendarEntry | undefined =>
  course.calendars
    .flatMap(({ next, later }) => [...next, ...later])
    .filter(({ grade, date }) => kata !== null && grade.kata === kata && grade.owed && grade.followsWork && date)
    .toSorted((one, other) => one.date!.atMs - other.date!.atMs)[0];

const Repeat = ({ title, act, href }: RepeatLink) => (
  <div className="flex-none border-line text-13 max-wide:order-3 max-wide:border-t max-wide:pt-3 wide:w-60 wide:border-l wide:py-1 wide:pl-6">
    <h3>Due for a repeat</h3>
    <p className="mt-0.5 text-ink-2">Solve “{title}” again, so that it sticks.</p>
    <Link href={href} className="mt-1 inline-block py-0.5">
      {act}
    </Link>
  </div>
);
