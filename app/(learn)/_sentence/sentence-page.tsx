/** Answers a sentence's own addresses. It leads to the page after the pass, and stands in while there is none. */
import { notFound, redirect } from 'next/navigation';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { isWorthShowing } from '#server/cohorts/assignment/own-grade.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectSolutionAccess } from '#server/work/solution/access.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { selectOptionalSentence } from '#server/work/writing/own-sentence.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { Grades } from '../_course/grades.tsx';
import { SentenceAndStep } from './sentence-and-step.tsx';
import { milestonesSince } from './what-next.ts';

export async function sentencePage(actor: Actor, kata: string) {
  const access = (await selectSolutionAccess(actor))(kata);
  if (access.kind === 'shown' && access.pass) redirect(`/katas/${kata}/passed#sentence`);
  const [sentence, progress] = await Promise.all([selectOptionalSentence(actor, kata), selectProgress(actor)]);
  if (sentence === null) notFound();
  const [latest] = sentence.writings;
  const reached = latest ? milestonesSince(progress, { kata, attemptId: null, at: latest.createdAt }) : [];
  return (
    <>
      <TopBar person={actor} />
      <KeepFresh />
      <main id="main" tabIndex={-1} className="page outline-none">
        <h1>{publicKatas.titleOf(kata)}</h1>
        <Grades grades={progress.course.grades[kata]!.filter(isWorthShowing)} />
        <SentenceAndStep account={actor.id} kata={kata} sentence={sentence} progress={progress} reached={reached} />
      </main>
    </>
  );
}
