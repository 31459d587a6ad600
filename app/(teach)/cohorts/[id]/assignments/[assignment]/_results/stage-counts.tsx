/** How many learners stand at each stage of a homework. An exam's stages are in its room. */
import type { Tries } from '#server/summaries/results/select-results.ts';
import '#app/(teach)/cohorts/_activity/counts.css';

export function StageCounts({ stages, reached }: Tries) {
  if (reached.length === 0) return <p className="py-3 text-13 text-ink-3">No one has tried it yet.</p>;
  const byStage = Map.groupBy(reached, (stage) => stage);
  const lines = [
    ...stages.map((name, index) => ({ name, number: index + 1, here: byStage.get(index) })),
    { name: 'All stages hold', number: null, here: byStage.get('passed') },
    { name: 'Stage not known', number: null, here: byStage.get(null) },
  ];
  return (
    <ul className="stage-counts">
      {lines.map(
        ({ name, number, here }) =>
          here && (
            <li key={name}>
              <span className="text-12 text-ink-3">{number && `${number} of ${stages.length}`}</span>
              <span>{name}</span>
              <span className="meter">
                <i style={{ width: `${Math.round((100 * here.length) / reached.length)}%` }} />
              </span>
              <span className="num">
                {here.length}
                <span className="sr-only"> {here.length === 1 ? 'learner' : 'learners'}</span>
              </span>
            </li>
          ),
      )}
    </ul>
  );
}
