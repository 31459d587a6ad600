/** Says why nobody led: whose turn it was, what stood in its way, and what it had last asked. */
import { duration } from '#content/words/time.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Moment, Run } from '../books/book-entries.ts';
import { trafficOf, isBy, type Tenure, tenuresOf } from '../books/looking-back.ts';
import { callTold, lastCall, outcomeText } from './calls-told.ts';
import { claimText, holdText, lossTold } from './claims-told.ts';
import { trespassAt } from './conduct.ts';
import { keepsItsClaim } from './leaving.ts';
import { litterOf } from './litter.ts';
import { because, type Breach, type Cause, deadline, joined, Name, seconds, when } from './rule.ts';

/** `waiting` could all have led by `due`. `opening` says what was promised, of the one whose turn it was. */
export function nobodyLed(
  books: Books,
  waiting: readonly Run[],
  due: number,
  opening: (run: Run, late: Moment) => Finding,
): Breach {
  const before = { event: books.election.events.findIndex(({ at }) => at >= due) - 1, at: due };
  const tenures = tenuresOf(books, before);
  const line = tenures.filter(({ gone }) => !gone);
  const run = line.find((one) => waiting.includes(one.run))?.run ?? waiting[0]!;
  const late = deadline(books, run, due);
  const call = lastCall(books, run, late, `${Name(run)}’s`);
  const [first] = line;

  if (first && first.run !== run) {
    const obstacle = obstacleTold(books, first, late);
    return {
      ...joined(opening(run, late), obstacle, call),
      by: obstacle.by ?? call.by,
      atFault: first.run.client,
      cause: () => causeOfObstacle(books, first, late),
    };
  }
  const lost = tenures.filter(({ gone }) => gone).sort((one, other) => other.gone!.event - one.gone!.event)[0];
  // In a queue, a node waits for the claim just ahead of its own, which need not be the last to go.
  const awaited = first
    ? tenures.slice(0, tenures.indexOf(first)).findLast(({ gone }) => gone!.event > first.made.event)
    : lost;
  const own = line.filter((one) => one.run === run);
  const told = joined(
    opening(run, late),
    awaited && lossTold(books, awaited),
    lost && slownessTold(books, run, lost.gone!, late),
    placeTold(books, run, own, late, call),
    call,
    mayHideAnError(books, run, late) && finding`Check what your code does next, and that no \`catch\` hides an error.`,
  );
  const cause = (): Cause => {
    if (own.length > 1) return because('no-litter', litterOf(books, run, own[1]!.made.at, due));
    if (first) return undefined;
    return trespassAt(books, tenures.findLast((one) => one.run === run)?.gone);
  };
  return { ...told, by: call.by, atFault: run.client, cause };
}

/** The oldest claim is another node's, or from before a restart. It blames the call that made its hold last. */
function obstacleTold(books: Books, { claim, run, made }: Tenure, late: Moment): Finding {
  const { on, schedule } = books.election;
  const stays = `${Name(run)}’s ${claimText(books, claim)} was still there`;
  const hold = books.steps.flatMap(({ after }) => after.holds).find(({ id }) => id === claim.hold);
  if (!hold) return { ...finding`${stays}, and belonged to no ${on.words.hold}.`, by: made.call?.sent.by };
  if (hold.ms > schedule.ttlMs && !isBy(books, run.stopping, late)) {
    const { call } = books.steps.find(({ after }) => after.holds.includes(hold))!;
    return finding`${stays}: it had asked for a ${on.words.hold} of ${seconds(hold.ms)} ${when(call!.sent)}, not of ${seconds(schedule.ttlMs)}.`;
  }
  const last = trafficOf(books, run, late).calls.at(-1)!;
  const ended = run.reigns.findLast((reign) => isBy(books, reign.ended, late))?.ended;
  const isKept = ended?.by && ended.event > made.event && isRenewedBetween(books, hold.id, ended, late);
  const why = isKept
    ? finding`${stays}: it had stepped down ${when(ended)}, but its keep-alives still reached ${on.words.service}.`
    : finding`${stays}, in ${holdText(books, hold.id)}.`;
  return joined(why, finding`It had last called`, callTold(books, last));
}

/** Whether a keep-alive for this hold was sent after one moment, and renewed it before another. */
const isRenewedBetween = ({ election: { events, on } }: Books, hold: string, from: Moment, to: Moment): boolean =>
  events.some(
    (one) =>
      one.kind === 'applied' &&
      one.message &&
      one.message.sentAt > from.at &&
      one.at < to.at &&
      on.provenBy?.(one.answer)?.hold === hold,
  );

function causeOfObstacle(books: Books, { claim, run }: Tenure, late: Moment): Cause {
  if (claim.hold === null) return { untiedBy: run.client };
  if (!isBy(books, run.stopped, late)) return undefined;
  return (
    because('stops', keepsItsClaim(books, run, late.at)) ??
    because('no-litter', litterOf(books, run, run.stopped!.at, late.at))
  );
}

/** A node that looks too seldom may be busy again by the deadline, and then its last call explains nothing. */
function slownessTold(books: Books, run: Run, vacated: Moment, late: Moment): Finding | undefined {
  const { on } = books.election;
  const next = run.requests.find(({ event, by }) => event > vacated.event && by.name !== on.words.renewal);
  if (!next || !isBy(books, next, late) || next.at - vacated.at < limits.handOverMs / 2) return undefined;
  if (run.started.at > vacated.at || late.at - vacated.at > limits.handOverMs) return undefined;
  return finding`${Name(run)} did not try again until ${duration(next.at)}.`;
}

/** Where the node stood. It does not repeat a call that is `told` anyway. */
function placeTold(books: Books, run: Run, own: readonly Tenure[], late: Moment, told: Finding): Finding | undefined {
  const noun = books.election.on.words.claim;
  const [first] = own;
  if (!first) return run.requests.length > 0 ? finding`No candidate had a ${noun}.` : undefined;
  const among = own.length > 1 ? `, one of its ${own.length},` : '';
  const place = `${Name(run)}’s own ${claimText(books, first.claim)}${among} was first in line`;
  const ended = run.reigns.findLast((reign) => isBy(books, reign.ended, late))?.ended;
  if (ended && ended.event > first.made.event) return finding`${place}, but it had stepped down ${when(ended)}.`;
  const making = trafficOf(books, run, late).calls.find(({ message }) => message === first.made.call?.message);
  if (!making?.settled || told.causes.includes(making.settled.event)) return finding`${place}.`;
  // A node that has never led may have overlooked its win, and one whose call failed may not know of its claim.
  if (books.reigns.length > 0 && 'answer' in making.settled) return finding`${place}.`;
  return finding`${place}: the \`${making.sent.by.name}\` that made it ${outcomeText(books, making)}.`;
}

/** The judge cannot see an error that the program catches, but a typo looks like this. */
function mayHideAnError(books: Books, run: Run, late: Moment): boolean {
  if (books.election.outages.length > 0 || books.reigns.length > 0) return false;
  const { calls } = trafficOf(books, run, late);
  const settled = calls.findLast((one) => one.settled)?.settled;
  return !settled || 'answer' in settled;
}
