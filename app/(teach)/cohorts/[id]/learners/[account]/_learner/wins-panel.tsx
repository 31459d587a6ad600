/** The levels of Break it that a learner has won, with their moves against par. */
import { countWon, type KataScores } from '#content/standing/level-scores.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { BestMoves } from '#ui/standing/best-moves.tsx';

export function WinsPanel({ scores }: { scores: readonly KataScores[] }) {
  const begun = scores.filter(({ levels }) => countWon(levels) > 0);
  if (begun.length === 0) return null;
  return (
    <section aria-labelledby="wins">
      <div className="side-head">
        <h2 id="wins">Break it</h2>
        <span className="text-12 text-ink-3">optional</span>
      </div>
      {begun.map(({ kata, name, levels }) => (
        <table key={kata} className="ledger ledger-dense" aria-label={name}>
          <LedgerHead
            columns={[
              `${name}: ${countWon(levels)} of ${levels.length} won`,
              ['Par', 'num w-10'],
              ['Moves', 'num w-14'],
            ]}
          />
          <tbody>
            {levels
              .filter(({ best }) => best !== null)
              .map(({ number, title, par, best }) => (
                <tr key={number}>
                  <th scope="row">
                    <span className="flex gap-2 py-1">
                      <span className="text-ink-3">{number}</span> {title}
                    </span>
                  </th>
                  <td className="num">{par}</td>
                  <td className="num">
                    <BestMoves best={best} par={par} />
                  </td>
                </tr>
              ))}
          </tbody>
        </table>
      ))}
    </section>
  );
}
