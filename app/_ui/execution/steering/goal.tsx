/** The strip above a game: what to do, and the moves so far against par. */

interface GoalProps {
  title: string;
  /** Who the player is. */
  role: string;
  moves: number;
  par?: number;
  /** The player's shortest win. */
  best?: number | null;
}

/** The number says the rest. */
const pipsOverMax = 4;

export function Goal({ title, role, moves, par, best }: GoalProps) {
  return (
    <div className="game-goal">
      <h1>{title}</h1>
      <p className="text-ink-2">{role}</p>
      <div className="game-score">
        <span>
          <b>{moves}</b> {moves === 1 ? 'move' : 'moves'}
        </span>
        {par !== undefined && (
          <>
            <span className="game-pips max-wide:hidden" aria-hidden="true">
              {Array.from({ length: Math.min(Math.max(par, moves), par + pipsOverMax) }, (_, nth) => (
                <i key={nth} data-pip={nth >= moves ? 'free' : nth < par ? 'used' : 'over'} />
              ))}
            </span>
            <span className="basis-full text-13 text-ink-3">
              par {par}
              <span className="max-wide:hidden">
                , the shortest win that we know{best ? ` · your best ${best}` : ''}
              </span>
            </span>
          </>
        )}
      </div>
    </div>
  );
}
