/** After a pass: the mistakes beaten, the sentence, what is next and other solutions. Without one, only the solutions. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { SentenceAndStep } from '#app/(learn)/_sentence/sentence-and-step.tsx';
import { milestonesSince } from '#app/(learn)/_sentence/what-next.ts';
import { offersSolutions, type Kata } from '#content/kata-definition/kata.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { Beaten } from './_passed/beaten.tsx';
import { InTheWild } from './_passed/in-the-wild.tsx';
import { loadPassed, type Passed } from './_passed/load-passed.ts';
import { GoFurther } from './_passed/go-further.tsx';
import { OtherSolutions, type SolutionChoice } from './_passed/other-solutions.tsx';
import { PassedHead, SolutionsHead } from './_passed/passed-head.tsx';
import { RefusedNote, ShowSolutions } from './_passed/refused.tsx';
import './_passed/passed.css';

interface PassedPageProps {
  params: Promise<{ slug: string }>;
  searchParams: Promise<Partial<Record<'solutions' | 'solution' | 'whole', string | string[]>>>;
}

export async function generateMetadata({ params }: PassedPageProps): Promise<Metadata> {
  const kata = await selectKata(await requireActor(), (await params).slug);
  return { title: kata && `${offersSolutions(kata) ? 'Solutions and what’s next' : 'What’s next'}: ${kata.title}` };
}

export default async function PassedPage({ params, searchParams }: PassedPageProps) {
  const actor = await requireActor();
  const kata = await selectKata(actor, (await params).slug);
  if (!kata || kata.languages.length === 0) notFound();
  const { solutions, solution, whole } = await searchParams;
  const passed = await loadPassed(actor, kata, solutions === 'show');
  // An own kata's page says why it is closed, without promising solutions.
  if (kata.own && (passed.kind === 'exam' || (passed.kind !== 'shown' && !offersSolutions(kata))))
    redirect(`/katas/${kata.slug}`);
  const choice = { chosen: typeof solution === 'string' ? solution : null, whole: whole !== undefined };
  return (
    <>
      <TopBar person={actor} />
      <KeepFresh />
      <main id="main" tabIndex={-1} className="page outline-none">
        {passed.kind === 'shown' ? (
          <AfterPass account={actor.id} kata={kata} passed={passed} choice={choice} />
        ) : passed.kind === 'unpassed' ? (
          <>
            <SolutionsHead kata={kata} teaches={passed.teaches} />
            <OtherSolutions {...passed.compared} {...choice} />
          </>
        ) : (
          <RefusedNote kata={kata} why={passed} />
        )}
      </main>
    </>
  );
}

interface AfterPassProps {
  account: string;
  kata: Kata;
  passed: Passed;
  choice: SolutionChoice;
}

function AfterPass({ account, kata, passed, choice }: AfterPassProps) {
  const { pass, progress, sentence, compared } = passed;
  const reached = milestonesSince(progress, { kata: kata.slug, attemptId: pass.attempt.id, at: pass.at });
  return (
    <>
      <PassedHead kata={kata} passed={passed} />
      <Beaten kata={kata.slug} beaten={passed.beaten} />
      <SentenceAndStep account={account} kata={kata.slug} sentence={sentence} progress={progress} reached={reached} />
      {typeof compared === 'string' ? (
        <p className="mt-8 text-ink-2">
          {compared === 'on-request' ? <ShowSolutions /> : 'Other solutions open once you pass the whole kata.'}
        </p>
      ) : (
        <OtherSolutions {...compared} {...choice} />
      )}
      <InTheWild wild={passed.wild} pass={pass} />
      {compared !== 'not-passed' && <GoFurther kata={kata} passed={passed} />}
    </>
  );
}
