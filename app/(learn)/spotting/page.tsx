import type { Metadata } from 'next';
import { concepts } from '#content/concepts/concepts.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectAccuracy, selectSpotting } from '#server/work/spotting/queries.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { AccuracyTable } from '#ui/spotting/accuracy-table.tsx';
import { Drill } from './_drill/drill.tsx';

export const metadata: Metadata = { title: 'Quiz' };

interface SpottingPageProps {
  /** `more` asks for new stories beyond the daily limit. */
  searchParams: Promise<{ more?: string | string[] }>;
}

export default async function SpottingPage({ searchParams }: SpottingPageProps) {
  const [actor, { more }] = await Promise.all([requireActor(), searchParams]);
  const [spotting, accuracy] = await Promise.all([
    selectSpotting(actor, { beyond: more !== undefined }),
    selectAccuracy(actor),
  ]);
  const asking = spotting.kind === 'question';
  return (
    <>
      <TopBar person={actor} />
      <main
        id="main"
        tabIndex={-1}
        className="page grid max-w-[1240px] grid-cols-[minmax(0,1fr)_380px] gap-16 outline-none max-wide:grid-cols-1 max-wide:gap-8"
      >
        <div className="min-w-0">
          <h1>Quiz</h1>
          <Drill
            account={actor.id}
            spotting={spotting}
            concepts={concepts.map(({ id, name, definition }) => ({ id, name, definition }))}
          />
        </div>
        <section aria-labelledby="accuracy">
          <h2 id="accuracy" className="mb-1 text-14">
            Accuracy by concept
          </h2>
          <AccuracyTable accuracy={accuracy} linked={!asking} />
        </section>
      </main>
    </>
  );
}
