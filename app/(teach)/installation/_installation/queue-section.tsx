/** Who waits, who judges, and where the judge's time goes: what an operator needs to see why the queue is slow. */
import { counted } from '#contract/text/counted.ts';
import { recentMinutes, type KataWork } from '#domain/work/queue/figures.ts';
import type { Figures } from '#server/summaries/installation/figures.ts';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { percent, spanWords } from './figure-words.ts';
import { Fact, Section } from './section.tsx';

export function QueueSection({ figures }: { figures: Figures }) {
  const { queue, recent, workers, lostWorkers, site } = figures;
  const { submissions, runs } = queue.waiting;
  return (
    <>
      <Section title="Queue">
        <dl className="installation-facts">
          <Fact name="Waiting now">
            {queue.people === 0
              ? 'nothing'
              : `${counted(submissions, 'submission')} and ${counted(runs, 'run')}, from ${counted(queue.people, 'person', 'people')}`}
          </Fact>
          {queue.oldestWaitSeconds - queue.oldestTurnSeconds > 5 && (
            <Fact name="Longest wait for a turn">
              {spanWords(queue.oldestTurnSeconds)}; older jobs belong to people who have had theirs
              {queue.lacking.length > 0 && ', or wait for a language'}
            </Fact>
          )}
          <Fact name={`Waits in the last ${recentMinutes} minutes`}>
            {recent.waitSeconds
              ? `median ${spanWords(recent.waitSeconds.median)}, 95% within ${spanWords(recent.waitSeconds.p95)}`
              : 'none'}
          </Fact>
          {workers.map(({ id, warm }, index) => (
            <Fact key={id} name={`Worker ${index + 1}`}>
              {!warm ? 'starting' : queue.inHand[id] ? `judging ${counted(queue.inHand[id], 'job')}` : 'idle'}{' '}
              <span className="unit">
                <code translate="no">{id.slice(0, 8)}</code> in the log
              </span>
            </Fact>
          ))}
          {lostWorkers > 0 && <Fact name="Workers lost in the last hour">{lostWorkers}</Fact>}
          <Fact name="Load on this machine">
            {site.load.toFixed(1)} <span className="unit">on {counted(site.cores, 'core')}</span>
          </Fact>
        </dl>
      </Section>
      <Section title="Judging time" aside={`last ${recentMinutes} minutes`}>
        {recent.katas.length === 0 ? (
          <p className="py-2 text-13 text-ink-3">Nothing was judged.</p>
        ) : (
          <KataTable katas={recent.katas} />
        )}
      </Section>
    </>
  );
}

function KataTable({ katas }: { katas: KataWork[] }) {
  const total = katas.reduce((sum, { seconds }) => sum + seconds, 0);
  return (
    <table className="ledger installation-katas w-full">
      <LedgerHead
        columns={[
          'Kata',
          ...['Jobs', 'Over a limit', 'Retried', 'Mean', 'Share'].map((name) => [name, 'num'] as const),
        ]}
      />
      <tbody>
        {katas.map(({ kata, jobs, overLimit, retried, seconds }) => (
          <tr key={kata}>
            <th scope="row" translate="no">
              {kata}
            </th>
            <td className="num">{jobs}</td>
            <td className="num">{overLimit}</td>
            <td className="num">{retried}</td>
            <td className="num">{spanWords(seconds / jobs)}</td>
            <td className="num">{percent(total === 0 ? 0 : seconds / total)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
