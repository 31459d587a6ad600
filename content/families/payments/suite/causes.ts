/**
 * Which broken rule led to another, in one execution. A consequence is either a needless charge call or a request's bad
 * end. Its cause must concern that very call or request, or an entry that the request met.
 */
import type { Finding } from '#grader/check/finding.ts';
import type { BrokenRule } from '#grader/kit/scenario/scenario.ts';
import type { History } from '../world/history.ts';
import type { Call, Run } from '../world/runs.ts';
import { answerOf, namedId, writerOf } from './rules/facts.ts';

/** Whether a finding explains what happened to this call or request. */
type Link<Subject> = (cause: Finding, subject: Subject, history: History) => boolean;
/** By the cause's rule. A mistake comes before those that can follow from it. */
type Links<Subject> = Readonly<Record<string, Link<Subject>>>;

const cites = ({ causes }: Finding, event: number | null): boolean => event !== null && causes.includes(event);

const blamedCall = ({ by }: Finding, { calls }: History): Call | undefined => calls.find((call) => call === by);

const isThatCharge: Link<Call> = (cause, charge) => cites(cause, charge.issuedIn);

/**
 * The finding names only the first charge without a claim. That explains a later one too if both were in flight at once,
 * or if the handler does not await its claims.
 */
const lackedItsClaim: Link<Call> = (cause, charge, history) => {
  if (charge.claimed) return false;
  const isNotAwaited = blamedCall(cause, history)?.verb !== 'charge';
  return isNotAwaited || cites(cause, charge.issuedIn) || cites(cause, charge.rival?.issuedIn ?? null);
};

/** The blamed write removed or replaced an entry under the key by which the charging request then went. */
const clearedTheWay: Link<Call> = (cause, charge, history) => {
  const write = blamedCall(cause, history);
  if (!write?.wrote || !write.before || write.effectIn! > charge.issuedIn || write.leaves === 'answer') return false;
  return history.runs[charge.request]!.storeCalls.some(({ storeKey }) => storeKey === write.storeKey);
};

/** The request looked in the store before the blamed write had arrived there. */
const cameTooLate: Link<Run> = (cause, run, history) => {
  const write = blamedCall(cause, history);
  if (!write || write.request === run.index || history.runs[write.request]!.endedIn > run.startedIn) return false;
  return run.storeCalls.some(({ storeKey, effectIn }) => storeKey === write.storeKey && effectIn! < write.effectIn!);
};

/** The store or the processor refused a call of this request, or an earlier request's write for the same payment. */
const wasMalformed: Link<Run> = (cause, run, history) => {
  const call = blamedCall(cause, history);
  if (call?.outcome?.kind !== 'misused' || call.issuedIn > run.endedIn) return false;
  if (call.request === run.index) return true;
  const isWrite = call.verb !== 'read' && call.verb !== 'charge';
  return isWrite && run.end.kind !== 'rejected' && run.mates.some(({ index }) => index === call.request);
};

const ofItsRequest =
  (link: Link<Run>): Link<Call> =>
  (cause, charge, history) =>
    link(cause, history.runs[charge.request]!, history);

/** What lets a request call the processor although another has the key. */
const toACharge: Links<Call> = {
  'keys-live-24-hours': ofItsRequest((cause, run) => run.found === null && cites(cause, run.startedIn)),
  'saved-before-answered': ofItsRequest(cameTooLate),
  'unavailable-is-503': isThatCharge,
  'charged-with-a-claim': lackedItsClaim,
  'completed-is-terminal': clearedTheWay,
  'left-claim-keeps-its-body': isThatCharge,
  'young-claim-left-alone': (cause, charge, history) =>
    history.runs[charge.request]!.storeCalls.some((call) => call.id < charge.id && cites(cause, call.effectIn)),
  'in-flight-duplicate-refused-or-waits': isThatCharge,
  'other-body-refused': isThatCharge,
  'one-create-at-a-time': isThatCharge,
  'no-reprocessing': isThatCharge,
};

const isThatAnswer: Link<Run> = (cause, run) => cites(cause, run.endedIn);

/** The last entry that the request met was another's, and the finding cites its write. */
const wroteWhatItMet: Link<Run> = (cause, run, history) => {
  const write = writerOf(run.storeCalls.findLast(({ seen }) => seen)?.seen ?? null, history);
  return write !== undefined && write.request !== run.index && cites(cause, write.effectIn);
};

/** What gives a request a wrong response, or none. */
const toAnEnd: Links<Run> = {
  'calls-as-agreed': wasMalformed,
  'charge-is-what-was-asked': (cause, run, history) => {
    const move = blamedCall(cause, history)?.moved;
    return !!move && move.id === namedId(run);
  },
  'no-claim-left-behind': (cause, run, history) => wasKeptOut(run) && wroteWhatItMet(cause, run, history),
  'completed-is-terminal': (cause, run, history) => {
    const write = blamedCall(cause, history);
    return !!write?.after && write.request !== run.index && run.storeCalls.some(({ seen }) => seen === write.after);
  },
  'saved-before-answered': (cause, run, history) => wasKeptOut(run) && cameTooLate(cause, run, history),
  'no-answer-from-stale-read': isThatAnswer,
  'own-write-recognised': isThatAnswer,
  'different-keys-are-different-payments': isThatAnswer,
  'same-body-is-the-same-request': isThatAnswer,
  'headers-do-not-matter': isThatAnswer,
  'member-order-does-not-matter': isThatAnswer,
};

const wasKeptOut = (run: Run): boolean => run.end.kind === 'unanswered' || answerOf(run)?.status === 409;

const doubleCharges = [
  'money-moves-once-per-key',
  'unknown-outcome-charged-once',
  'crash-charged-once',
  'failover-charged-once',
];
const needlessCharges = ['other-body-refused', 'one-create-at-a-time', 'no-reprocessing', 'declined-is-final'];
const badEnds = [
  'answer-names-a-charge',
  'declined-is-final',
  'replay-repeats-the-answer',
  'in-flight-duplicate-refused-or-waits',
  'transient-failure-stored-or-released',
  'one-failure-does-not-lock',
  'never-rejects',
  'every-request-answered',
  'first-request-is-charged',
  'answers-well-formed',
  'answers-fit-what-happened',
];

/** See `Plan.causeOf`. A double charge for want of a downstream key has no cause: it is the first mistake itself. */
export function causeOf(history: History, ruleId: string, findings: ReadonlyMap<string, Finding>): BrokenRule | null {
  const breach = findings.get(ruleId)!;

  function firstOf<Subject>(links: Links<Subject>, subject: Subject): BrokenRule | null {
    for (const [rule, explains] of Object.entries(links)) {
      if (rule === ruleId) break;
      const finding = findings.get(rule);
      if (finding && explains(finding, subject, history)) return { rule, finding };
    }
    return null;
  }

  if (doubleCharges.includes(ruleId)) {
    const [first, second] = history.ledger.filter(({ effectIn }) => cites(breach, effectIn)) as [Call, Call];
    // No claim keeps a handler from charging again by itself.
    if (first.request === second.request) return firstOf({ 'one-create-at-a-time': isThatCharge }, second);
    return firstOf(toACharge, second);
  }
  if (ruleId === 'completed-is-terminal') {
    // A request that should never have charged goes on to store its own outcome.
    const write = blamedCall(breach, history)!;
    const before = history.runs[write.request]!.creates.findLast(
      ({ id, known, rival }) => id < write.id && (known ?? rival),
    );
    return before ? firstOf(toACharge, before) : null;
  }
  const charge = history.calls.findLast((call) => call.verb === 'charge' && cites(breach, call.issuedIn));
  const run = history.runs.filter(({ endedIn }) => cites(breach, endedIn)).toSorted((a, b) => b.endedIn - a.endedIn)[0];
  if (charge && needlessCharges.includes(ruleId) && charge.request !== run?.index) return firstOf(toACharge, charge);
  return run && badEnds.includes(ruleId) ? firstOf(toAnEnd, run) : null;
}
