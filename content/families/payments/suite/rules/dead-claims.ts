/**
 * What becomes of a dead server's claim, going by conduct: a handler that died during its charge held the claim, and
 * the next one that charges has taken it over. A write that could not yet have led to a charge is no claim.
 */
import { type Finding, finding } from '#grader/check/finding.ts';
import { hashOf } from '../../world/hash.ts';
import type { History } from '../../world/history.ts';
import { done, lifeText, Name } from '../../world/phrases.ts';
import type { Call, Run } from '../../world/runs.ts';
import { bodies, keptMs } from '../../world/schedule.ts';
import type { Entry } from '../../world/store-service.ts';
import { answerOf, isBefore, sameBody, writerOf } from './facts.ts';

export const diedCharging = (run: Run): boolean => run.end.kind === 'killed' && run.creates.at(-1)?.outcome === null;

/** The call that shows that a dead handler held the claim, going by all that happened until `judged` ended. */
function proofOfClaim(run: Run, judged: Run): Call | undefined {
  if (diedCharging(run)) return run.creates.at(-1)!.claimed ? run.creates.at(-1) : undefined;
  if (run.end.kind !== 'killed' || run.creates.length > 0) return undefined;
  const isRetry = (mate: Run): boolean => isBefore(run, mate) && sameBody(mate, run);
  // Before a charge, an entry may be a mere record, counter or lock. It is a claim only if it was meant to keep the body
  // for the day, and the program itself took it for one.
  return run.storeCalls.find(
    ({ wrote, after }) =>
      wrote &&
      after &&
      judged.mates.some((retry) => isRetry(retry) && wasKeptOut(retry, after, judged)) &&
      keepsTheBody(after, run),
  );
}

const keepsTheBody = ({ expiresAt, text }: Entry, { arrivedAt, plan }: Run): boolean =>
  expiresAt >= arrivedAt + keptMs && text.includes(hashOf(bodies[plan.body]));

/** Whether a retry had to wait for this entry: it met no fault, and found nothing else that could have been a lock. */
function wasKeptOut(retry: Run, entry: Entry, judged: Run): boolean {
  const looks = retry.storeFailed || retry.chargeFailed ? [] : callsWhileWaiting(retry, entry);
  if (!looks.some(({ before }) => before === entry)) return false;
  const isOwn = (found: Entry): boolean => looks.some(({ wrote, after }) => wrote && after === found);
  // A lock must expire or be replaced before another request can charge. An audit row or a counter need not.
  const givesWay = (found: Entry): boolean =>
    found.expiresAt <= judged.endedAt ||
    [judged, ...judged.mates].some(({ storeCalls }) =>
      storeCalls.some((call) => call.wrote && call.before === found && !looks.includes(call)),
    );
  return looks.every(({ before }) => !before || before === entry || isOwn(before) || !givesWay(before));
}

/** All the store calls of a retry that got 409, or those before the last sleep of one that polled this entry. */
function callsWhileWaiting(retry: Run, entry: Entry): Call[] {
  if (answerOf(retry)?.status === 409) return retry.storeCalls;
  const lastSleep = retry.calls.findLast(({ verb }) => verb === 'sleep');
  const looks = lastSleep ? retry.storeCalls.filter(({ id }) => id < lastSleep.id) : [];
  const finds = looks.filter(({ before }) => before === entry);
  const isBetweenFinds = ({ verb, id }: Call): boolean =>
    verb === 'sleep' && finds[0]!.id < id && id < finds.at(-1)!.id;
  return finds.length > 0 && retry.calls.some(isBetweenFinds) ? looks : [];
}

/**
 * The dead handler whose claim still held the key at this event. Only a request that went on with its payment ends that
 * hold. Deleting or overwriting the claim does not, or a handler could excuse itself.
 */
export function deadHolder(run: Run, event: number): Run | undefined {
  const { mates } = run;
  const owner = mates.findLast((mate) => mate.endedIn <= event && proofOfClaim(mate, run));
  if (!owner) return undefined;
  const proof = proofOfClaim(owner, run)!;
  const isSince = ({ id, issuedIn }: Call): boolean => id > proof.id && issuedIn < event;
  const wentOn = (mate: Run): boolean =>
    mate.creates.some(isSince) || mate.storeCalls.some((call) => isSince(call) && isTroubledTakeover(call, mate));
  return mates.some((mate) => mate !== owner && sameBody(mate, owner) && wentOn(mate)) ? undefined : owner;
}

/** The write made the claim the request's own, and then the store failed. A handler may withdraw such a claim. */
function isTroubledTakeover(write: Call, { storeCalls }: Run): boolean {
  const { wrote, before, after, effectAt } = write;
  if (!wrote || !before || !after || before.text === after.text) return false;
  const areAlive = Math.min(before.expiresAt, after.expiresAt) > effectAt!;
  return areAlive && storeCalls.some(({ id, faulted }) => faulted && id >= write.id);
}

interface Takeover {
  owner: Run;
  /** The first charge of the request that took over, and its last write before that. */
  charge: Call;
  claim: Call;
}

export function takeoverBy(run: Run): Takeover | undefined {
  const [charge] = run.creates;
  const owner = charge?.claimed && deadHolder(run, charge.issuedIn);
  return owner
    ? { owner, charge, claim: run.calls.findLast(({ claims, id }) => claims && id < charge.id)! }
    : undefined;
}

/** Explains a takeover that needed no decision, because the dead server's claim was no longer there. */
export function whyGone({ owner, claim }: Takeover, history: History): Finding | null {
  const change = history.calls.findLast(
    ({ wrote, request, before, effectIn }) =>
      wrote &&
      effectIn! < claim.effectIn! &&
      request !== claim.request &&
      request !== owner.index &&
      writerOf(before, history)?.request === owner.index,
  );
  if (change)
    return finding`${Name(history.runs[change.request]!)} had ${change.after ? 'changed' : 'deleted'} the dead server’s claim ${done(change)}.`;
  const expired = owner.calls.findLast((call) => call.livesMs !== null && call.after!.expiresAt <= claim.effectAt!);
  return expired ? finding`${Name(owner)} had written its claim ${done(expired)} ${lifeText(expired)}.` : null;
}
