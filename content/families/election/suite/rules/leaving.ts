/** What a node leaves behind, while it runs and after it stops. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Run, Stock } from '../books/book-entries.ts';
import { outagesIn, quietFor, recentOutages } from './calm.ts';
import { deadline, Name, seconds, when, type ElectionRule } from './rule.ts';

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
  return finding`${Name(run)} was told to stop ${when(stopping!)}. Its promise had not settled ${seconds(allowedMs)} later, ${when(deadline(books, run, due))}.`;
}

function goesOn(run: Run): Finding | null {
  const stopped = run.stopped!;
  const reign = run.reigns.find(({ ended }) => (ended?.event ?? Infinity) > stopped.event);
  if (reign && reign.began.event <= stopped.event)
    return finding`${Name(run)} took the lead ${when({ ...reign.began, by: undefined })}, and still led when its \`stop\` settled ${when(stopped)}.`;
  const lead = run.reigns.find(({ began }) => began.event > stopped.event)?.began;
  if (lead) return finding`${Name(run)} had stopped ${when(stopped)}, but took the lead ${when(lead)}.`;
  const request = run.requests.find(({ event }) => event > stopped.event);
  return request
    ? finding`${Name(run)} had stopped ${when(stopped)}, but called \`${request.by.name}\` ${when(request)}.`
    : null;
}

function keepsItsClaim(books: Books, run: Run): Finding | null {
  const [stopping, due] = [run.stopping!, run.stopped!.at + underWayMs];
  if (due >= books.endedAt || recentOutages(books, stopping.at, due).length > 0) return null;
  if (!stockAt(books, run, due)?.claims.length) return null;
  return finding`${Name(run)} had stopped ${when(run.stopped!)}, and nothing had failed. Its ${books.election.on.words.claim} was still there ${when(deadline(books, run, due))}.`;
}

export const stops: ElectionRule = {
  id: 'stops',
  title: '`stop` steps down, lets go and settles, and then all is quiet',
  explanation:
    'A deployment waits for `stop`, and then expects the node to be gone. A call that hangs must not hold it up, and an answer, event or timer that comes afterwards must not start the campaign again.',
  source: 'The contract: `stop`',
  reached: ({ runs }) => runs.some(({ stopping, requests }) => stopping && requests.length > 0),
  check(books) {
    for (const run of books.runs) {
      const found =
        run.stopping && (settlesLate(books, run) ?? (run.stopped && (goesOn(run) ?? keepsItsClaim(books, run))));
      if (found) return found;
    }
    return null;
  },
};

export const noLitter: ElectionRule = {
  id: 'no-litter',
  title: 'A node keeps one claim at most, and none after `stop`',
  explanation:
    'A write whose answer was lost may have taken effect. If the node just tries again, it leaves a claim that it does not know is its own, and keeps alive. Once that claim is first in line, nobody leads.',
  source: 'ZooKeeper Recipes, “Recoverable Errors and the GUID”',
  reached: ({ stocks, election }) => election.outages.length > 0 && stocks.some((stock) => stock.length > 0),
  check(books) {
    const { on, schedule } = books.election;
    const tidyMs = schedule.ttlMs + limits.tidyPlusMs;
    for (const run of books.runs) {
      const stocks = books.stocks[run.client]!;
      const end = Math.min(run.crashed?.at ?? Infinity, books.endedAt);
      for (const [index, stock] of stocks.entries()) {
        // A program renews its own leases, so one without a key does no harm.
        const [count, noun] =
          on.provenBy || stock.claims.length >= stock.holds
            ? [stock.claims.length, on.words.claim]
            : [stock.holds, on.words.hold];
        const since = count > 1 ? run.started : count > 0 ? run.stopped : undefined;
        if (!since) continue;
        const due = quietFor(books, Math.max(stock.at, since.at + tidyMs), tidyMs);
        if (due >= Math.min(end, stocks[index + 1]?.at ?? Infinity)) continue;
        const late = when(deadline(books, run, due, count > 1 ? stock.by : undefined));
        if (count === 1)
          return finding`${Name(run)} had stopped ${when(since)}, but still had a ${noun} ${late}, after ${seconds(tidyMs)} without a fault.`;
        return finding`${Name(run)} had ${count} ${noun}s ${late}, after ${seconds(tidyMs)} without a fault.`;
      }
    }
    return null;
  },
};
