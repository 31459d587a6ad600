import type { Metadata } from 'next';
import type { ReactNode } from 'react';
import { selectIncidentTitles } from '#server/incident/titles.ts';
import { selectScores } from '#server/level/wins.ts';
import { requireActor } from '#server/session/session.ts';
import { selectStanding } from '#server/standing/work.ts';
import { listHidings } from '#server/visibility/hiding.ts';
import { Hashes } from './_standing/hashes.tsx';
import { RequirementSection } from './_standing/requirement-section.tsx';
import { StandingSide } from './_standing/standing-side.tsx';

export const metadata: Metadata = { title: 'Progress' };

export default async function StandingPage() {
  const actor = await requireActor();
  const [standing, titles, scores] = await Promise.all([
    listHidings(actor).then((hidings) => selectStanding(actor, hidings)),
    selectIncidentTitles(actor),
    selectScores(actor),
  ]);
  return (
    <StandingFrame aside={<StandingSide standing={standing} scores={scores} />}>
      <ol>
        {standing.requirements.map((one) => (
          <RequirementSection key={one.requirement.number} standing={one} titles={titles} />
        ))}
      </ol>
      <Hashes standing={standing} />
    </StandingFrame>
  );
}

/** The standing page's two columns. */
function StandingFrame({ aside, children }: { aside: ReactNode; children: ReactNode }) {
  return (
    <main
      id="main"
      tabIndex={-1}
      className="page grid grid-cols-[276px_minmax(0,1fr)] gap-16 outline-none max-wide:grid-cols-1 max-wide:gap-8"
    >
      <div>
        <h1>Progress</h1>
        {aside}
      </div>
      <div>{children}</div>
    </main>
  );
}
