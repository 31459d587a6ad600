/** The levels of Break it that a learner has won, with their moves against par. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { countWon, type KataScores } from '#content/standing/level-scores.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { BestMoves } from '#ui/standing/best-moves.tsx';

export function WinsPanel({ scores }: { scores: readonly KataScores[] }) {
  const begun = scores.filter(({ levels }) => countWon(levels) > 0);
  if (begun.length === 0) return null;
  return (
    <Panel id="wins" title="Break it" note="optional">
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
    </Panel>
  );
}
