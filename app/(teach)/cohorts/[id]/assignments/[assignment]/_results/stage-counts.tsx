/** How many learners stand at each stage of a homework. An exam's stages are in its room. */
import type { StageReached } from '#content/trouble/stage-reached.ts';
import type { Tries } from '#server/summaries/results/select-results.ts';

export function StageCounts({ stages, reached }: Tries) {
  if (reached.length === 0) return <p className="py-3 text-13 text-ink-3">No one has tried it yet.</p>;
  const countAt = (stage: StageReached): number => reached.filter((one) => one === stage).length;
  const lines = [
    ...stages.map((name, index) => ({ name, number: index + 1, here: countAt(index) })),
    { name: 'All stages hold', number: null, here: countAt('passed') },
    { name: 'Stage not known', number: null, here: countAt(null) },
  ].filter(({ here }) => here > 0);
  return (
    <ul className="stage-counts">
      {lines.map(({ name, number, here }) => (
        <li key={name}>
          <span className="text-12 text-ink-3">{number && `${number} of ${stages.length}`}</span>
          <span>{name}</span>
          <span className="meter">
            <i style={{ width: `${Math.round((100 * here) / reached.length)}%` }} />
          </span>
          <span className="num">
            {here}
            <span className="sr-only"> {here === 1 ? 'learner' : 'learners'}</span>
          </span>
        </li>
      ))}
    </ul>
  );
}
