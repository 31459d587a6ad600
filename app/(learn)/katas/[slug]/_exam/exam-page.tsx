/** A kata's page while an exam of its family waits to be started. It carries neither the prompt nor earlier work. */
import { examAddress } from '#app/(learn)/_course/exam-address.ts';
import { TurnPage } from '#app/(learn)/_course/turn-page.tsx';
import { WatchDue } from '#app/(learn)/_course/watch-due.tsx';
import { titleOf } from '#content/course/grade.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { noticeOf } from '#server/work/announcement/heard-cohorts.ts';
import { selectLastLanguage } from '#server/work/attempt/work.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import { asksForRoomCode } from '#server/work/exam/room-code.ts';
import { NoticeLine } from '#ui/announcement/notice-line.tsx';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { BackToCourse } from '../_workbench/exam/back-to-course.tsx';
import { usualLanguage } from '../_workbench/props/start-defaults.ts';
import { ExamForm } from './exam-form.tsx';
import { ExamTerms } from './exam-terms.tsx';

interface ExamPageProps {
  actor: Actor;
  kata: Kata;
  /** At least one. The page is about the first, and links to the others. */
  offers: readonly ExamOffer[];
  dueMark: string | null;
}

export function ExamPage({ actor, kata, offers, dueMark }: ExamPageProps) {
  const offer = offers[0]!;
  return (
    <>
      <TopBar person={actor} />
      <KeepFresh />
      <WatchDue mark={dueMark} />
      {offer.closes && <TurnPage atMs={offer.closes.atMs} readMs={offer.readMs} />}
      <main id="main" tabIndex={-1} className="page max-w-[46rem] pt-6 outline-none">
        {offer.kata === kata.slug ? (
          <Start actor={actor} kata={kata} offer={offer} />
        ) : (
          <Closed kata={kata} offer={offer} />
        )}
        {offers.slice(1).map((other) => (
          <p key={`${other.cohort.id} ${other.kata}`} className="mt-4 wrap-anywhere text-ink-2">
            You also have an exam in {listedNames([other.cohort.name])}:{' '}
            <Link href={examAddress(other.kata, other.cohort.id)}>{titleOf(other)}</Link>. You can sit one at a time.
          </p>
        ))}
      </main>
    </>
  );
}

const names = { exam: 'Exam', resit: 'Exam resit', trial: 'Exam trial' };

async function Start({ actor, kata, offer }: { actor: Actor; kata: Kata; offer: ExamOffer }) {
  const { cohort, languages } = offer;
  const [asksForCode, last] = await Promise.all([
    asksForRoomCode(cohort.id, kata.slug),
    selectLastLanguage(actor, kata),
  ]);
  const membership = (await listOwnCohorts(actor.id)).find(({ id }) => id === cohort.id);
  const notice = membership && noticeOf(membership);
  return (
    <>
      <p className="text-13 wrap-anywhere text-ink-3">{listedNames([cohort.name])}</p>
      <h1 className="mt-1 mb-4">
        {names[offer.kind]}: {kata.title}
      </h1>
      {notice && <NoticeLine from={cohort.name} notice={notice} />}
      {offer.kind === 'trial' && (
        <p className="note note-ochre block">
          <b>This is a trial, without a grade.</b> You see what a learner sees, but your other pages stay open, and you
          can try again. <BackToCourse cohortId={cohort.id} />
        </p>
      )}
      <section aria-label="Start" className="start-sheet px-5 py-5 max-wide:px-4">
        <ExamTerms kata={kata} offer={offer} />
        {languages.length > 0 ? (
          <ExamForm
            key={cohort.id}
            kata={kata}
            offer={offer}
            usual={usualLanguage(last, languages)}
            asksForCode={asksForCode}
          />
        ) : (
          <p className="note note-ochre mt-4">
            This exam’s language isn’t available on this site right now. Tell your instructor.
          </p>
        )}
      </section>
    </>
  );
}

const Closed = ({ kata, offer }: { kata: Kata; offer: ExamOffer }) => (
  <>
    <h1>{kata.title} is closed for your exam</h1>
    <p className="mt-2 text-ink-2">
      Your exam on {titleOf(offer)} is open. This kata and your work on it return once you have sat the exam, or it has
      closed.
    </p>
    <Link
      href={examAddress(offer.kata, offer.cohort.id)}
      className={buttonClass({ look: 'primary', size: 'big' }, 'mt-5')}
    >
      Go to the exam
    </Link>
  </>
);
