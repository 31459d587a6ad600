/** The hashes that identify each counted pass's suite and executions, folded away. */
import type { Standing } from '#content/standing/standing.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';

export function Hashes({ standing }: { standing: Standing }) {
  const passes = standing.requirements
    .flatMap(({ evidence }) => evidence)
    .filter((one) => one.kind === 'attempt')
    .filter(({ counting }) => counting.kind === 'counts');
  if (passes.length === 0) return null;
  return (
    <details className="fingerprints mt-6">
      <summary>Details</summary>
      <p>These hashes identify the suite that judged each pass, and the executions that it played.</p>
      <dl>
        {passes.map(({ attempt, submission: { id, kata, suite, traceHash } }) => (
          <div key={id}>
            <dt>
              {publicKatas.titleOf(kata)}, attempt {attempt.number}
            </dt>
            <dd className="font-mono" translate="no">
              suite {suite} · trace {traceHash}
            </dd>
          </div>
        ))}
      </dl>
    </details>
  );
}
