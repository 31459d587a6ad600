/** Reads what had happened by some moment. Only a broken rule asks, so a right program never pays for this. */
import type { CallMessage, Request } from '#grader/sim/service/history.ts';
import { outsider } from '#grader/sim/service/service.ts';
import type { Claim, ElectionTypes, Short } from '../../world/coordination.ts';
import { Holds } from '../../world/holds.ts';
import { isDeadline } from '../../world/story.ts';
import type { Books, Moment, Run, HoldingsStep } from './book-entries.ts';

/** Whether `one` had happened by `moment`. A deadline passes before anything else of its millisecond. */
export const isBy = ({ election }: Books, one: Moment | undefined, moment: Moment): boolean =>
  one !== undefined && (isDeadline(election.events[moment.event]!) ? one.at < moment.at : one.event <= moment.event);

/** One of a program's calls. */
export interface Exchange {
  sent: Moment & { by: Request };
  /** Undefined if the client library did not send it. */
  message: CallMessage<ElectionTypes> | undefined;
  settled?: Moment & ({ answer: unknown } | { code: string });
}

/** A listener was called with a state or an event. */
export type News = Moment & { what: string };

/** A run's calls and news, oldest first. If `until` is one of its actions, the rest of that turn is left out. */
export function trafficOf(books: Books, run: Run, until: Moment): { calls: Exchange[]; news: News[] } {
  const { events } = books.election;
  const calls = new Map<Request | undefined, Exchange>();
  const news: News[] = [];
  for (let event = run.started.event; event <= until.event; event++) {
    const turn = events[event]!;
    if (turn.kind !== 'turn' || turn.life !== run.life) continue;
    const { at, message, actions, sent } = turn;
    if (!isBy(books, { event, at }, until)) break;
    if (message?.kind === 'answer' && message.to.request)
      calls.get(message.to.request)!.settled = { event, at, answer: message.answer };
    for (const by of actions) {
      if (event === until.event && by === until.by) break;
      if (by.kind === 'told') news.push({ event, at, what: by.what });
      else if (by.kind === 'rejected') calls.get(by.request)!.settled = { event, at, code: by.code };
      else if (by.kind === 'request')
        calls.set(by, { sent: { event, at, by }, message: sent.find(({ request }) => request === by) });
    }
  }
  return { calls: [...calls.values()], news };
}

/** A candidate's claim, from when it was made until it was removed or a rival overwrote it. */
export interface Tenure {
  claim: Claim;
  run: Run;
  made: HoldingsStep;
  gone?: HoldingsStep;
}

/** The claims in the election, oldest first. */
export function tenuresOf(books: Books, until: Moment): Tenure[] {
  const tenures: Tenure[] = [];
  let live: Tenure[] = [];
  for (const step of books.steps) {
    if (!isBy(books, step, until)) break;
    const kept: Tenure[] = [];
    for (const claim of step.after.claims) {
      if (!claim.inElection || claim.maker === outsider) continue;
      let tenure = live.find((one) => one.claim.name === claim.name && one.claim.maker === claim.maker);
      if (tenure) tenure.claim = claim;
      else tenures.push((tenure = { claim, run: step.call!.run, made: step }));
      kept.push(tenure);
    }
    for (const tenure of live) if (!kept.includes(tenure)) tenure.gone = step;
    live = kept;
  }
  return tenures;
}

/** The names that the picture gives to holds and claims. */
export function shortNames(books: Books): Short {
  if (books.short) return books.short;
  const holds = new Holds(books.election.on);
  for (const { before, after, at } of books.steps)
    if (after.holds.length > before.holds.length) holds.see(after.holds, at, 'released');
  return (books.short = holds);
}
