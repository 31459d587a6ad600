/** The moves of someone's shortest win of a level, and how many of them are over par. */
import type { LevelScore } from '#content/standing/level-scores.ts';

export function BestMoves({ best, par }: Pick<LevelScore, 'best' | 'par'>) {
  if (best === null)
    return (
      <span className="text-ink-3">
        <span aria-hidden="true">–</span>
        <span className="sr-only">not won</span>
      </span>
    );
  if (best <= par) return <span className="font-medium text-ai">{best}</span>;
  return (
    <>
      {best}{' '}
      <span className="text-ochre">
        (+{best - par}
        <span className="sr-only"> over par</span>)
      </span>
    </>
  );
}
