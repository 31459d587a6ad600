/** The levels of Break it, with the reader's own wins. A closed level's page leads here, to say what opens it. */
import type { Metadata } from 'next';
import { listOwnCohorts } from '#server/cohort/own-memberships.ts';
import { listLevels } from '#server/level/queries.ts';
import { requireActor } from '#server/session/session.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { KataSection, nextLevel } from './_list/kata-section.tsx';

export const metadata: Metadata = { title: 'Break it' };

export default async function BreakItPage() {
  const actor = await requireActor();
  const [katas, cohorts] = await Promise.all([listLevels(actor), listOwnCohorts(actor.id)]);
  const suggested = katas.find(nextLevel);
  return (
    <>
      <TopBar person={actor} />
      <KeepFresh />
      <main id="main" tabIndex={-1} className="page max-w-[860px] outline-none">
        <h1>Break it</h1>
        <p className="mt-1 max-w-[68ch] text-ink-2">
          Each level is a program with one bug, and you play the network. Delay messages, lose answers and crash servers
          until the bug does harm. Par is the shortest win that we know, in moves.
        </p>
        {katas.map((kata) => (
          <KataSection key={kata.kata} of={kata} suggested={kata === suggested} />
        ))}
        <p className="mt-6 text-13 text-ink-3">
          Levels are optional. Win all of a kata’s levels, in any number of moves, to earn a distinction.
          {cohorts.length > 0 && ' If you share your work, your instructors see your wins.'}
        </p>
      </main>
    </>
  );
}
