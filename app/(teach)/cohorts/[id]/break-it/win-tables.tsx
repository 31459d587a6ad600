/** A cohort's wins, counted by level and by learner. */
import { levelCounts } from '#content/levels/counts.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import type { CohortWins, KataWins } from '#server/work/level/cohort-wins.ts';
import { whyClosed } from '#server/work/level/policy.ts';
import { LedgerHead, type Column } from '#ui/controls/ledger-head.tsx';
import { Link } from '#ui/controls/link.tsx';

export function ByLevel({ kata, name, access, levels, sharing }: KataWins & Pick<CohortWins, 'sharing'>) {
  return (
    <section aria-labelledby={kata}>
      <h2 id={kata}>{name}</h2>
      {access.kind !== 'shown' && <p className="mt-1 text-ink-2">{whyClosed(kata, access)}</p>}
      {levels.length > 0 && (
        <table className="ledger" aria-labelledby={kata}>
          <LedgerHead
            columns={['Level', ['Par', 'num w-10'], ['Won by', 'num w-16 wide:w-24'], ['At par', 'num w-12 wide:w-16']]}
          />
          <tbody>
            {levels.map(({ number, title, par, wonBy, atPar }) => (
              <tr key={number}>
                <th scope="row">
                  <span className="flex gap-3 py-2">
                    <span className="text-ink-3">{number}</span>{' '}
                    {access.kind === 'shown' ? <Link href={`/break-it/${kata}/${number}`}>{title}</Link> : title}
                  </span>
                </th>
                <td className="num">{par}</td>
                <td className="num">
                  {wonBy} <span className="text-ink-3">of {sharing}</span>
                </td>
                <td className="num">{atPar}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

export function ByLearner({ cohort, katas, winners }: CohortWins & { cohort: ManagedCohort }) {
  return (
    <section aria-labelledby="winners">
      <h2 id="winners">By learner</h2>
      {winners.length === 0 ? (
        <p className="mt-1 text-ink-2">
          {cohort.archived
            ? 'This cohort is archived. Restore it to see learners’ work.'
            : 'No wins yet from learners who share their work.'}
        </p>
      ) : (
        <table className="ledger" aria-labelledby="winners">
          <LedgerHead columns={['Learner', ...katas.map(({ name }): Column => [name, 'num'])]} />
          <tbody>
            {winners.map(({ id, name, won }) => (
              <tr key={id}>
                <th scope="row">
                  <Link className="quiet wrap-anywhere" href={`/cohorts/${cohort.id}/learners/${id}#wins`}>
                    <bdi>{visibleText(name)}</bdi>
                  </Link>
                </th>
                {katas.map(({ kata }, place) => (
                  <td key={kata} className="num">
                    {won[place]} <span className="text-ink-3">of {levelCounts[kata]}</span>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}
