/** The page that starts exams. It carries no prompt and no earlier work, and nothing of a secret kata. */
import { TurnPage } from '#app/(learn)/_course/turn-page.tsx';
import { WatchDue } from '#app/(learn)/_course/watch-due.tsx';
import { BackToCourse } from '#app/(learn)/katas/[slug]/_workbench/exam/back-to-course.tsx';
import { usualLanguage } from '#app/(learn)/katas/[slug]/_workbench/props/start-defaults.ts';
import { saysExam } from '#content/course/exam-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { selectLastLanguage } from '#domain/work/attempt/detail.ts';
import { currentNotice } from '#domain/work/access/own-courses.ts';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import { listOpenKatas } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectDueMark } from '#server/work/exam/due.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import { selectTeaching } from '#server/work/review/teaching.ts';
import { NoticeLine } from '#ui/announcement/notice-line.tsx';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { SignedIn } from '#ui/shell/signed-in.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { ExamForm } from './exam-form.tsx';
import { ExamTerms } from './exam-terms.tsx';

/** `offers` holds at least one, and the first closes first. */
export async function StartPage({ actor, offers }: { actor: Actor; offers: readonly ExamOffer[] }) {
  const [teaching, dueMark] = await Promise.all([selectTeaching(actor), selectDueMark(actor.id)]);
  const { closes, readMs, kind } = offers[0]!;
  return (
    <SignedIn katas={await listOpenKatas(actor)} operator={actor.operator} teaching={teaching}>
      <TopBar person={actor} />
      <KeepFresh />
      <WatchDue mark={dueMark} />
      {closes && <TurnPage atMs={closes.atMs} readMs={readMs} />}
      <main id="main" tabIndex={-1} className="page max-w-[46rem] pt-6 outline-none">
        {offers.map((offer, index) => (
          <Start key={`${offer.cohort.id} ${offer.title}`} actor={actor} offer={offer} leads={index === 0} />
        ))}
        {kind !== 'trial' && (
          <p className="mt-4 text-13 text-ink-2">
            {offers.length > 1 && 'You can sit one exam at a time. '}
            The katas that an exam closes return with your work once you have sat it, or it has closed. The exam’s kata
            may stay closed until everyone has finished.
          </p>
        )}
      </main>
    </SignedIn>
  );
}

const names = { exam: 'Exam', resit: 'Exam resit', trial: 'Exam trial' };

async function Start({ actor, offer, leads }: { actor: Actor; offer: ExamOffer; leads: boolean }) {
  const { cohort, kata, languages, title } = offer;
  const last = await selectLastLanguage(asViewer(actor), { slug: kata?.slug ?? '', languages });
  const membership = (await listOwnCohorts(actor.id)).find(({ id }) => id === cohort.id);
  const notice = membership && currentNotice(membership);
  const Heading = leads ? 'h1' : 'h2';
  return (
    <div className={leads ? undefined : 'mt-10'}>
      <p className="text-13 wrap-anywhere text-ink-3">
        {listedNames([cohort.name])}
        {kata && kata.title !== title && ` · ${kata.title}`}
      </p>
      <Heading className="mt-1 mb-4 wrap-anywhere">
        {(offer.kind !== 'exam' || !saysExam(title)) && `${names[offer.kind]}: `}
        <bdi>{visibleText(title)}</bdi>
      </Heading>
      {notice && <NoticeLine from={cohort.name} notice={notice} />}
      {offer.whyWaiting && <p className="note note-ochre">{offer.whyWaiting}</p>}
      {offer.kind === 'trial' && (
        <p className="note note-ochre block">
          <b>This is a trial, without a grade.</b> You see what a learner sees, but your other pages stay open, and you
          can try again. <BackToCourse cohortId={cohort.id} />
        </p>
      )}
      <section aria-label={leads ? 'Start' : `Start ${title}`} className="start-sheet px-5 py-5 max-wide:px-4">
        <ExamTerms kata={kata} offer={offer} />
        {languages.length > 0 ? (
          <ExamForm kata={kata} offer={offer} usual={usualLanguage(last, languages)} leads={leads} />
        ) : (
          <p className="note note-ochre mt-4">
            This exam’s language isn’t available on this site right now. Tell your instructor.
          </p>
        )}
      </section>
    </div>
  );
}
