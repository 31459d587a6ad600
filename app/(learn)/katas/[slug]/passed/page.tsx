/** After a pass: what it achieved, what the standard asks next, and other ways to write it. Instructors need no pass. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { findKata } from '#content/catalogue.ts';
import { requireActor } from '#server/session/session.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { InTheWild } from './_passed/in-the-wild.tsx';
import { loadPassed } from './_passed/load-passed.ts';
import { BreakItOffer, NextSteps, MoreVariants } from './_passed/next-steps.tsx';
import { OtherSolutions } from './_passed/other-solutions.tsx';
import { PassedHead, SolutionsHead } from './_passed/passed-head.tsx';
import { Refused } from './_passed/refused.tsx';
import './_passed/passed.css';

interface PassedPageProps {
  params: Promise<{ slug: string }>;
  searchParams: Promise<Partial<Record<'solution' | 'whole', string | string[]>>>;
}

export async function generateMetadata({ params }: PassedPageProps): Promise<Metadata> {
  const kata = findKata((await params).slug);
  return { title: kata && `Next steps and solutions: ${kata.title}` };
}

export default async function PassedPage({ params, searchParams }: PassedPageProps) {
  const kata = findKata((await params).slug);
  if (kata?.status !== 'open' || kata.languages.length === 0) notFound();
  const actor = await requireActor();
  const [passed, { solution, whole }] = await Promise.all([loadPassed(actor, kata), searchParams]);
  const asked = { chosen: typeof solution === 'string' ? solution : null, whole: whole !== undefined };
  return (
    <>
      <TopBar person={actor} />
      <KeepFresh />
      <main id="main" tabIndex={-1} className="page outline-none">
        {passed.kind === 'shown' ? (
          <>
            <PassedHead kata={kata} passed={passed} />
            <NextSteps progress={passed.progress} kata={kata.slug} />
            <MoreVariants kata={kata} progress={passed.progress} />
            {passed.compared && <BreakItOffer kata={kata.slug} />}
            <InTheWild wild={passed.wild} pass={passed.pass} />
            {passed.compared ? (
              <OtherSolutions {...passed.compared} {...asked} />
            ) : (
              <p className="mt-8 text-ink-2">Other solutions open once you pass the whole kata.</p>
            )}
          </>
        ) : passed.kind === 'taught' ? (
          <>
            <SolutionsHead kata={kata} />
            <BreakItOffer kata={kata.slug} />
            <OtherSolutions {...passed.compared} {...asked} />
          </>
        ) : (
          <Refused kata={kata} why={passed} />
        )}
      </main>
    </>
  );
}
