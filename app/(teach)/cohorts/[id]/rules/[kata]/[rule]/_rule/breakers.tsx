/** Lists the learners who still break a rule, most tries first. Each name links to the learner. */
import { visibleText } from '#content/words/visible-text.ts';
import type { Breaker } from '#server/summaries/board/broken-rules.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';
import { Moment } from '#ui/time/moment.tsx';

export function Breakers({ breakers, cohort }: { breakers: readonly Breaker[]; cohort: string }) {
  const still = breakers.filter(({ mended }) => !mended).toSorted((one, other) => other.tries - one.tries);
  if (still.length === 0)
    return <p className="py-3 text-13 text-ink-3">Everyone who broke this rule has since fixed it.</p>;
  return (
    <div className="scroll-area">
      <table className="ledger">
        <LedgerHead columns={['Learner', ['Tries that broke it', 'num'], ['Last try', 'num']]} />
        <tbody>
          {still.map(({ learner, tries, judged, lastAt }) => (
            <tr key={learner.id}>
              <th scope="row" className="max-w-48 truncate">
                <Link className="quiet" href={`/cohorts/${cohort}/learners/${learner.id}`}>
                  <bdi>{visibleText(learner.name)}</bdi>
                </Link>
              </th>
              <td className="num">
                {tries}
                <span className="unit">of {judged}</span>
              </td>
              <td className="num">
                <Moment ms={lastAt.getTime()} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
