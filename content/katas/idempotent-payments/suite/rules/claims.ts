/** A request that answers must not leave its claim in the table. */
import { answerOf, hasClaimed, ofAnyRun } from '#content/families/payments/suite/rules/facts.ts';
import { answered } from '#content/families/payments/suite/rules/situations.ts';
import type { History } from '#content/families/payments/world/history.ts';
import { clock, done, ended, Name, when } from '#content/families/payments/world/phrases.ts';
import type { Call, Run } from '#content/families/payments/world/runs.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { isPlainTakeover, lastWriteBefore, lossOfClaim, updateIn } from './records.ts';

export const noClaimLeftBehind = defineRule<History>({
  id: 'no-claim-left-behind',
  title: 'A request that answers leaves no claim behind',
  headline: 'A request answered and left its claim behind',
  explanation: 'A claim that no handler is working on turns the client’s retries away, so the customer cannot pay.',
  source: 'the task: “Leave no claim behind”',
  reached: answered(({ calls }) => calls.some(hasClaimed)),
  check: ofAnyRun((run, history) => {
    if (!answerOf(run) || run.storeFailed || run.calls.some(({ settlesClaim }) => settlesClaim)) return null;
    return claimedTooLate(run) ?? tookOverForNothing(run, history) ?? lastWriteRefused(run, history);
  }),
});

const writesResponse = (call: Call): boolean => Boolean(updateIn(call)?.changes.response);

/** The handler gave up on its insert, which then won the key. */
function claimedTooLate(run: Run): Finding | null {
  const insert = run.calls.find((call) => call.name === 'insert');
  if (!insert?.wrote || insert.effectIn! < run.endedIn || run.creates.length > 0) return null;
  if (insert.after?.record!.status !== 'in_progress') return null;
  return finding`${Name(run)} got ${answerOf(run)!.status} ${ended(run)}, while its insert was still pending. That insert claimed the key ${done(insert)}, and no handler went on to charge or release it. Await the insert, however long it takes.`;
}

/** The handler took over another request's claim, and then did nothing with it. */
function tookOverForNothing(run: Run, history: History): Finding | null {
  const last = run.calls.at(-1);
  if (last?.name !== 'update' || run.creates.length > 0 || last.effectIn! > run.endedIn) return null;
  const tookOver = history.runs.some((owner) => lossOfClaim(owner, history) === last) || isPlainTakeover(last, history);
  if (!tookOver || writesResponse(last)) return null;
  return finding`${Name(run)} took over the claim ${done(last)}, but got ${answerOf(run)!.status} ${when(run.endedIn, run.endedAt, last)} without charging or releasing the key.`;
}

/** The update that should have stored the answer expected another `createdAt` than the handler's own claim had. */
function lastWriteRefused(run: Run, history: History): Finding | null {
  const [charge] = run.creates;
  const update = run.calls.findLast((call) => call.name === 'update');
  if (!charge || !update || update.id < charge.id || !update.outcome || !update.refused) return null;
  const { expected } = updateIn(update)!;
  const claim = lastWriteBefore(update, history);
  const record = update.after?.record;
  if (claim?.request !== run.index || record?.status !== 'in_progress' || expected === null) return null;
  if (!writesResponse(update) || run.calls.at(-1) !== update) return null;
  const gap = `${clock(Math.abs(record.createdAt - expected))} ${expected < record.createdAt ? 'earlier' : 'later'}`;
  return finding`${Name(run)} wrote its claim ${done(claim)}. The update that should have stored its ${answerOf(run)!.status} resolved to false ${done(update)}: it expected a createdAt ${gap} than the claim’s. So the key stayed claimed. Expect the createdAt that you last wrote.`;
}
