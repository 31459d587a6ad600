/** Progress: the standard's requirements with the work that meets them, and what lies beyond. */
import type { Metadata } from 'next';
import { countInWords } from '#content/standing/count-in-words.ts';
import { standingOf } from '#content/standing/standard.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { asOffered } from '#server/people/account/offered-languages.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectScores } from '#server/work/level/wins.ts';
import { selectLearnerWork } from '#server/work/standing/work.ts';
import { listHidings } from '#server/work/visibility/hiding.ts';
import { Link } from '#ui/controls/link.tsx';
import { FluentSection } from './_standing/fluent-section.tsx';
import { Hashes } from './_standing/hashes.tsx';
import { RequirementSection } from './_standing/requirement-section.tsx';
import { StandingSide } from './_standing/standing-side.tsx';

export const metadata: Metadata = { title: 'Progress' };

export default async function StandingPage() {
  const actor = await requireActor();
  const [{ work }, titles, scores] = await Promise.all([
    listHidings(actor).then((hidings) => selectLearnerWork(actor, hidings)),
    selectIncidentTitles(actor),
    selectScores(actor),
  ]);
  const standing = standingOf(work);
  const katas = publicKatas.all.map((kata) => asOffered(actor, kata));
  return (
    <main id="main" tabIndex={-1} className="page outline-none">
      <h1>Progress</h1>
      <p className="mt-1 text-ink-2">
        The standard is the finish line: {countInWords(standing.requirements)} requirements, with every pass against the
        clock. <Link href="/attempts">History</Link> keeps all your work.
      </p>
      <div className="mt-8 grid grid-cols-[276px_minmax(0,1fr)] items-start gap-16 max-wide:mt-4 max-wide:grid-cols-1 max-wide:gap-8">
        <StandingSide standing={standing} scores={scores} />
        <div>
          <ol>
            {standing.requirements.map((one) => (
              <RequirementSection key={one.requirement.number} standing={one} titles={titles} />
            ))}
          </ol>
          <FluentSection work={work} katas={katas} />
          <Hashes standing={standing} />
        </div>
      </div>
    </main>
  );
}
