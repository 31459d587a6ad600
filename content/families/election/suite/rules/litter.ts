/** That a node keeps no claim or hold which it has forgotten. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { Words } from '../../world/coordination.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Moment, Run, HoldingsStep, Stock } from '../books/book-entries.ts';
import { trafficOf, tenuresOf } from '../books/looking-back.ts';
import { outcomeText } from './calls-told.ts';
import { quietFor } from './calm.ts';
import { claimText, holdText } from './claims-told.ts';
import { releaseTold } from './leaving.ts';
import { type Breach, deadline, type ElectionRule, firstOf, joined, Name, seconds, when } from './rule.ts';

export const noLitter = ({ claim, hold, renewal }: Words): ElectionRule => ({
  id: 'no-litter',
  title: `A node keeps one ${claim}${renewal ? '' : ` and one ${hold}`} at most, and none after \`stop\``,
  headline: `A node left a ${claim}${renewal ? '' : ` or a ${hold}`} behind`,
  explanation: `A ${claim} that its node has forgotten lives for as long as its ${hold} is kept alive, and once it is first in line, nobody leads. Even a write that failed may have left one.`,
  source: 'ZooKeeper Recipes, “Recoverable Errors and the GUID”',
  reached: ({ stocks, election }) => election.outages.length > 0 && stocks.some((stock) => stock.length > 0),
  check: (books) => firstOf(books.runs, (run) => litterOf(books, run)),
});

/** The run's first litter that is overdue between two times. */
export function litterOf(books: Books, run: Run, from = 0, before = books.endedAt): Breach | null {
  const { on, schedule } = books.election;
  const tidyMs = schedule.ttlMs + limits.tidyPlusMs;
  const stocks = books.stocks[run.client]!;
  const end = Math.min(run.crashed?.at ?? Infinity, before);
  for (const [index, stock] of stocks.entries()) {
    // A program renews its own leases, so one without a key does no harm.
    const ofClaims = on.provenBy !== undefined || stock.claims.length >= stock.holds;
    const count = ofClaims ? stock.claims.length : stock.holds;
    const since = count > 1 ? run.started : count > 0 ? run.stopped : undefined;
    if (!since) continue;
    const due = quietFor(books, Math.max(stock.at, since.at + tidyMs), tidyMs);
    if (due < from || due >= Math.min(end, stocks[index + 1]?.at ?? Infinity)) continue;

    const late = deadline(books, run, due);
    const noun = ofClaims ? on.words.claim : on.words.hold;
    const calm = `after ${seconds(tidyMs)} without a fault`;
    const told =
      count === 1
        ? joined(
            finding`${Name(run)} had stopped ${when(since)}, but still had a ${noun} ${when(late)}, ${calm}.`,
            releaseTold(books, run, late),
          )
        : joined(
            finding`${Name(run)} had ${count} ${noun}s ${when(late)}, ${calm}.`,
            ...originsOf(books, run, stock, ofClaims)
              .slice(0, 2)
              .map((origin) => originTold(books, origin, late)),
          );
    return {
      ...told,
      headline: count === 1 ? `A node stopped, and left its ${noun} behind` : `A node kept more than one ${noun}`,
      atFault: run.client,
      cause: () => (stock.claims.some(({ hold }) => hold === null) ? { untiedBy: run.client } : undefined),
    };
  }
  return null;
}

interface Origin {
  what: string;
  made: HoldingsStep;
}

function originsOf(books: Books, { client }: Run, stock: Stock, ofClaims: boolean): Origin[] {
  if (ofClaims)
    return tenuresOf(books, stock)
      .filter(({ run, gone }) => run.client === client && !gone)
      .map(({ claim, made }) => ({ what: claimText(books, claim), made }));
  const { holds } = books.steps.find(({ event }) => event === stock.event)!.after;
  return holds
    .filter(({ owner }) => owner === client)
    .map(({ id }) => ({
      what: holdText(books, id),
      made: books.steps.find(({ after }) => after.holds.some((one) => one.id === id))!,
    }));
}

function originTold(books: Books, { what, made }: Origin, late: Moment): Finding {
  const { run, sent, message } = made.call!;
  const { calls, news } = trafficOf(books, run, late);
  const call = calls.find((one) => one.message === message);
  const heard = news.findLast(({ event }) => event === sent.event);
  const occasion = heard ? `, on hearing \`${heard.what}\`` : '';
  const failed =
    call?.settled && 'code' in call.settled ? `, and that call ${outcomeText(books, call)} but took effect` : '';
  return finding`It asked for ${what} ${when(sent)}${occasion}${failed}.`;
}
