/** Replaces an own kata's page while it is closed to a learner. It carries their points, and none of the kata or their work. */
import { AfterExam } from '#app/(learn)/_course/after-exam.tsx';
import { Grades } from '#app/(learn)/_course/grades.tsx';
import type { Kata, Wait } from '#content/kata-definition/kata.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listOwnGrades } from '#server/work/standing/progress.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';

const words: Record<Wait | 'past', [lead: string, rest: string]> = {
  verdicts: ['Your exam is submitted.', 'You’ll see your code and its verdicts when your instructor releases them.'],
  others: [
    'Your exam is submitted.',
    'This kata opens again, with your code and its verdicts, when the exam is over for everyone.',
  ],
  practice: ['Your verdicts are released.', 'The task stays closed until your instructor releases it for practice.'],
  copy: ['This kata is closed while another cohort uses it.', 'Your work on it is kept, and your points stand.'],
  past: ['Your course no longer sets this kata.', 'Your work on it stays in your history.'],
};

export async function ClosedKata({ actor, kata }: { actor: Actor; kata: Kata }) {
  const grades = await listOwnGrades(actor, kata.slug);
  const isPast = kata.own?.access === 'past';
  const reason = isPast ? 'past' : (kata.own?.awaits ?? 'verdicts');
  const [lead, rest] = words[reason];
  const showsWork = isPast || reason === 'practice';
  const mayReopen =
    (reason === 'verdicts' || reason === 'others') &&
    grades.some(({ exam, state }) => exam?.sat && !exam.awaits && state !== 'met');
  return (
    <>
      <TopBar person={actor} />
      <KeepFresh />
      <AfterExam grades={grades} />
      <main id="main" tabIndex={-1} className="page max-w-[46rem] outline-none" data-closed={isPast ? 'past' : 'sat'}>
        <h1 className="wrap-anywhere">
          <bdi>{kata.title}</bdi>
        </h1>
        <p className="note mt-4 block text-14" role="status">
          <b>{lead}</b> {rest}{' '}
          {mayReopen && 'If an outage cost you time, tell your instructor, who can reopen the exam with your work.'}
        </p>
        <Grades grades={grades} afterPass />
        <p className="mt-6">
          <Link
            className={buttonClass({ look: 'primary' })}
            href={showsWork ? `/attempts?kata=${kata.slug}` : '/katas'}
          >
            {showsWork ? 'See your work' : 'Back to the katas'}
          </Link>
        </p>
      </main>
    </>
  );
}
