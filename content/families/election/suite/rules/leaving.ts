/** That `stop` ends a node's part in the election. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Moment, Reign, Run, Stock } from '../books/book-entries.ts';
import { trafficOf, isBy, tenuresOf } from '../books/looking-back.ts';
import { actedOn, callText, lastCall } from './calls-told.ts';
import { outagesIn, recentOutages } from './calm.ts';
import { claimText } from './claims-told.ts';
import {
  because,
  type Breach,
  type Cause,
  deadline,
  firstOf,
  joined,
  Name,
  seconds,
  when,
  type ElectionRule,
} from './rule.ts';

/** A call that was under way at `stop`, or that `stop` did not wait for, has taken effect after this long. */
const underWayMs = 100;

const stockAt = ({ stocks }: Books, { client }: Run, at: number): Stock | undefined =>
  stocks[client]!.findLast((stock) => stock.at <= at);

function settlesLate(books: Books, run: Run): Finding | null {
  const { stopping, stopped, crashed } = run;
  const own = (to: number) => outagesIn(books, stopping!.at, to).filter(({ client }) => client === run.client);
  const allowedMs = own(stopping!.at + limits.stopMs).length > 0 ? limits.stopInTroubleMs : limits.stopMs;
  const due = stopping!.at + allowedMs;
  const over = Math.min(stopped?.at ?? Infinity, crashed?.at ?? Infinity, books.endedAt);
  if (over <= due || own(due).some(({ kind }) => kind === 'pause')) return null;
  const late = deadline(books, run, due);
  const opening = finding`${Name(run)} was told to stop ${when(stopping!)}. Its promise had not settled ${seconds(allowedMs)} later, ${when(late)}.`;
  return { ...joined(opening, lastCall(books, run, late)), headline: 'A node took too long to stop' };
}

function leadsOn(books: Books, { run, began, ended }: Reign): Finding | null {
  const { stopping, stopped } = run;
  if (!stopping || !stopped || (ended?.event ?? Infinity) <= stopped.event) return null;
  const headline = 'A node led after it had stopped';
  if (began.event < stopping.event)
    return {
      ...finding`${Name(run)} took the lead ${when(began)}, and had not called \`follow\` when its \`stop\` settled ${when(stopped)}.`,
      headline,
      atFault: run.client,
    };
  // The first call after `stop` is nearer to the mistake than the lead that it brought.
  if (run.requests.some(({ event }) => event > stopped.event && event < began.event)) return callsOn(books, run);
  const told = joined(
    finding`${Name(run)} was told to stop ${when(stopping)}, but took the lead ${when(began)}.`,
    actedOn(books, run, began),
    finding`Its \`stop\` settled ${when(stopped)}.`,
  );
  return { ...told, headline, by: began.by, atFault: run.client };
}

/** The cause, if this leader had stopped by then. */
export const leadsOnAfterStop = (books: Books, reign: Reign, moment: Moment): Cause =>
  isBy(books, reign.run.stopped, moment) ? because('stops', leadsOn(books, reign)) : undefined;

function callsOn({ election }: Books, run: Run): Finding | null {
  const stopped = run.stopped!;
  const request = run.requests.find(({ event }) => event > stopped.event);
  if (!request) return null;
  const turn = election.events[request.event]!;
  const message = 'message' in turn ? turn.message : undefined;
  const onTimer = turn.kind === 'turn' && turn.cause === 'timer' ? ', when a sleep or a timer ended' : '';
  const occasion = message
    ? `, on ${message.kind === 'notice' ? 'a watch event' : `the answer to \`${message.name}\``}`
    : onTimer;
  return {
    ...finding`${Name(run)} had stopped ${when(stopped)}, but called \`${request.by.name}\` ${when(request)}${occasion}.`,
    headline: 'A node made a call after it had stopped',
    atFault: run.client,
  };
}

/** What `stop` did to let go. */
export function releaseTold(books: Books, run: Run, late: Moment): Finding {
  const tried = run.requests.some((one) => one.event >= run.stopping!.event && isBy(books, one, late));
  return tried ? lastCall(books, run, late) : finding`It had made no call since it was told to stop.`;
}

/** Only a breach that is due before `before` counts. */
export function keepsItsClaim(books: Books, run: Run, before = books.endedAt): Breach | null {
  const due = run.stopped!.at + underWayMs;
  if (due >= before || recentOutages(books, run.stopping!.at, due).length > 0) return null;
  const claim = stockAt(books, run, due)?.claims[0];
  if (!claim) return null;
  const late = deadline(books, run, due);
  const tenure = tenuresOf(books, late).findLast((one) => one.claim.name === claim.name);
  const making = tenure?.made.call;
  const answered =
    making && trafficOf(books, run, run.stopping!).calls.find(({ message }) => message === making.message)?.settled;
  const told = joined(
    finding`${Name(run)} had stopped ${when(run.stopped!)}, with no recent fault, but its ${claimText(books, claim)} was still there ${when(late)}.`,
    making?.run === run &&
      making.sent.event < run.stopping!.event &&
      !answered &&
      finding`It came from ${callText(books, making)} ${when(making.sent)}, which had no answer yet when \`stop\` was called.`,
    releaseTold(books, run, late),
  );
  return {
    ...told,
    headline: `A node stopped, and left its ${books.election.on.words.claim} behind`,
    atFault: run.client,
    cause: () => (tenure?.claim.hold === null ? { untiedBy: run.client } : undefined),
  };
}

export const stops: ElectionRule = {
  id: 'stops',
  title: '`stop` steps down, lets go and settles, and then all is quiet',
  headline: 'A node did not stop cleanly',
  explanation:
    'A deployment waits for `stop`, and then expects the node to be gone. A call that hangs must not hold it up, and an answer, event or timer that comes afterwards must not start the campaign again.',
  source: 'The contract: `stop`',
  reached: ({ runs }) => runs.some(({ stopping, requests }) => stopping && requests.length > 0),
  check: (books) =>
    firstOf(books.runs, (run) => {
      const late = run.stopping && settlesLate(books, run);
      if (late || !run.stopped) return late;
      return firstOf(run.reigns, (reign) => leadsOn(books, reign)) ?? callsOn(books, run) ?? keepsItsClaim(books, run);
    }),
};
