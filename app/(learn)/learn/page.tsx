/** Everything that teaches without code. A closed level's page leads here, to say what opens it. */
import type { Metadata } from 'next';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { listLevels } from '#server/work/level/queries.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { ConceptsSection } from './_learn/concepts-section.tsx';
import { KataSection, nextLevel } from './_learn/kata-section.tsx';

export const metadata: Metadata = { title: 'Learn' };

export default async function LearnPage() {
  const actor = await requireActor();
  const [katas, cohorts] = await Promise.all([listLevels(actor), listOwnCohorts(actor.id)]);
  const suggested = katas.find(nextLevel);
  return (
    <>
      <TopBar person={actor} />
      <KeepFresh />
      <main id="main" tabIndex={-1} className="page outline-none">
        <h1>Learn</h1>
        <p className="mt-1 text-ink-2">
          Go from a concept to its kata, or <a href="#break-it">break a faulty program</a>. Everything here is optional.
        </p>
        <div className="mt-8 grid grid-cols-2 gap-16 max-wide:grid-cols-1 max-wide:gap-10">
          <ConceptsSection account={actor.id} />
          <section aria-labelledby="break-it">
            <h2 id="break-it" className="text-20">
              Break it
            </h2>
            <p className="mt-1 max-w-[72ch] text-ink-2">
              Each level is a program with one bug, and you play the network. Delay messages, lose answers and crash
              servers until the bug does harm. Par is the shortest win that we know, in moves.
              {cohorts.length > 0 && ' If you share your work, your instructors see your wins.'}
            </p>
            {katas.map((kata) => (
              <KataSection key={kata.kata} of={kata} suggested={kata === suggested} />
            ))}
          </section>
        </div>
      </main>
    </>
  );
}
