/** The order of a handler's last steps: it stores the answer, and only then unlocks and responds. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { done, ended, headed, made, Name, name } from '../../world/phrases.ts';
import type { Call, Run } from '../../world/runs.ts';
import { answerOf, isSettled, namedId, ofAnyRun, sameBody, settledBy, untroubled } from './facts.ts';
import { answered } from './situations.ts';

export const savedBeforeAnswered = defineRule<History>({
  id: 'saved-before-answered',
  title: 'The record is written before the response is sent',
  headline: 'The response went out before the last write',
  explanation:
    'A client may retry as soon as it has an answer. If the write comes later, that retry finds the key still claimed, and nobody notices if the write fails.',
  source: 'the task: “Answer last”',
  reached: answered(({ calls }) => calls.some(({ settlesClaim }) => settlesClaim)),
  check: ofAnyRun((run) => {
    const answer = answerOf(run);
    if (!answer || run.storeFailedInTime) return null;
    const late = run.storeCalls.find(
      (call) => call.effectIn! > run.endedIn && (call.settlesClaim || wasMissed(call, run)),
    );
    if (!late || tookSeconds(run)) return null;
    const purpose = holdsAnswer(late, run) ? 'saves its response' : 'follows its charge';
    return finding`${Name(run)} got ${answer.status} ${ended(run)}, but the ${late.name} that ${late.verb === 'remove' ? 'releases its key' : purpose} only ${late.wrote ? 'took effect' : 'reached the store'} ${done(late)}. A retry in between misses that write, and a failure of that call goes unnoticed. Await it before responding.`;
  }),
});

/** The prompt excuses a write that "takes seconds". The judge grants that from one second on, for all of them together. */
function tookSeconds({ storeCalls, creates }: Run): boolean {
  const chargedIn = creates.at(-1)?.settledIn ?? 0;
  const last = storeCalls.filter(({ effectIn }) => effectIn! > chargedIn);
  const tookMs = last.reduce((sum, { issuedAt, effectAt, settledAt }) => sum + (settledAt ?? effectAt!) - issuedAt, 0);
  return last.some(({ slowed }) => slowed) && Math.round(tookMs) >= 1_000;
}

/** Of several writes after a charge, the judge knows which one counts only if a retry suffers for lack of it. */
function wasMissed(write: Call, run: Run): boolean {
  const [retry, another] = run.mates.filter(({ lastIn }) => lastIn > run.startedIn);
  if (write.verb === 'read' || run.creates.length === 0 || !retry || another) return false;
  if (retry.startedIn < run.endedIn || !sameBody(retry, run) || !untroubled(retry)) return false;
  const looks = retry.storeCalls.filter(({ storeKey }) => storeKey === write.storeKey);
  if (!looks.some(({ effectIn }) => effectIn! < write.effectIn!)) return false;
  if (answerOf(retry)?.status === 409 || (isSettled(run) && retry.creates.length > 0)) return true;
  // A retry that waits comes to no harm. It may also have waited for a mere lock, while the answer was stored.
  if (run.storeCalls.some((call) => call.effectIn! < run.endedIn && holdsAnswer(call, run))) return false;
  const [charge] = retry.creates;
  return charge
    ? charge.issuedIn > write.effectIn! && looks.some(({ refused }) => refused)
    : holdsAnswer(write, run) && looks.some(({ seen }) => seen === write.after);
}

/** Whether the call wrote the id of the request's charge, or else its status. */
function holdsAnswer({ wrote, after }: Call, run: Run): boolean {
  const id = namedId(run);
  const word = typeof id === 'string' ? id : String(answerOf(run)!.status);
  return wrote && after !== null && after.text.split(/\W+/).includes(word);
}

/** Reports a request that could charge because `first`, whose own charge was final, had let go of the key too soon. */
export function slippedIn(first: Run, run: Run): Finding | null {
  const decided = first.creates.at(-1);
  const [charge] = run.creates;
  if (!decided || !charge?.claimed || !isSettled(first) || !settledBy(decided, charge.issuedIn)) return null;
  const writes = first.storeCalls.filter(({ wrote, id }) => wrote && id > decided.id);
  const claimed = run.storeCalls.filter(({ wrote, id }) => wrote && id < charge.id).map(({ storeKey }) => storeKey);
  const unlock = writes.find(({ effectIn, storeKey }) => effectIn! < charge.issuedIn && claimed.includes(storeKey));
  const save = writes.find(({ after, effectIn }) => after && effectIn! > charge.issuedIn);
  if (!unlock || !save || first.endedIn < run.startedIn) return null;
  return headed(
    'The key was freed before the response was stored',
    finding`${Name(first)}’s ${unlock.name} freed the key ${done(unlock)}, but its ${save.name} only saved the response ${done(save)}. In between, ${name(run)} claimed the key and called create ${made(charge, unlock)}. Free the key only once the response is stored.`,
  );
}
