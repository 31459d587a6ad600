/** That somebody leads, and how soon. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Moment, Reign, Run } from '../books/book-entries.ts';
import { isRunning, quietFor, recentOutages, recoveryMs } from './calm.ts';
import { deadline, Name, name, seconds, when, type ElectionRule } from './rule.ts';

/** A node may wait a little before it first campaigns, so only one that has run for this long must take over. */
const settledInMs = 2_000;

const ledAt = ({ began, ended }: Reign, { event }: Moment): boolean =>
  began.event < event && (ended?.event ?? Infinity) >= event;

/** The leader is struck, and nothing else goes wrong before, or in the time that the others have. */
interface Vacancy {
  run: Run;
  struck: Moment;
  /** Completes "The leader, node A, …". */
  how: string;
  allowedMs: number;
  /** The faults that the blow itself explains. */
  explains: readonly string[];
}

/** Undefined if the contract promises nothing here, and null if the promise was kept. */
function judge(books: Books, { run, struck, how, allowedMs, explains }: Vacancy): Finding | null | undefined {
  if (!run.reigns.some((reign) => ledAt(reign, struck))) return undefined;
  const due = struck.at + allowedMs;
  const next = books.reigns.find((reign) => reign.run !== run && (reign.ended?.event ?? Infinity) > struck.event);
  if (next && next.began.at <= due) return null;
  const heir = books.runs.find((one) => one !== run && isRunning(one, struck.at - settledInMs) && isRunning(one, due));
  const isOwn = (client: number, since: number, kind: string) =>
    client === run.client && since >= struck.at && explains.includes(kind);
  const disturbed =
    recentOutages(books, struck.at, due).some(({ client, since, kind }) => !isOwn(client, since, kind)) ||
    books.runs.some(
      (one) => one !== run && one.stopping && one.stopping.at <= due && (one.stopped?.at ?? Infinity) >= struck.at,
    );
  if (!heir || disturbed || due >= books.endedAt) return undefined;
  const faultsEnd = Math.max(...books.election.outages.map(({ since, until }) => (since < struck.at ? until : -1)));
  const calm =
    faultsEnd < 0
      ? 'Nothing else went wrong'
      : `The earlier faults had been over for ${seconds(Math.floor((struck.at - faultsEnd) / 1_000) * 1_000)}`;
  return finding`The leader, ${name(run)}, ${how} ${when(struck)}. ${calm}, but ${name(heir)} was still waiting ${seconds(allowedMs)} later, ${when(deadline(books, heir, due))}, and nobody had taken over.`;
}

const overVacancies = (vacanciesOf: (books: Books) => Vacancy[]): Pick<ElectionRule, 'reached' | 'check'> => ({
  reached: (books) => vacanciesOf(books).some((vacancy) => judge(books, vacancy) === null),
  check: (books) => vacanciesOf(books).reduce<Finding | null>((found, one) => found ?? judge(books, one) ?? null, null),
});

function lossesOf({ runs, election }: Books): Vacancy[] {
  const allowedMs = election.schedule.ttlMs + limits.takeOverPlusMs;
  const crashes = runs.flatMap((run) =>
    run.crashed && !run.stopping ? [{ run, struck: run.crashed, how: 'crashed', allowedMs, explains: ['crash'] }] : [],
  );
  // A library that renews a hold unseen keeps it alive for as long as its requests get through.
  if (!election.on.provenBy) return crashes;
  const cutMs = allowedMs + election.schedule.ttlMs;
  const cuts = election.events.flatMap((event, index) => {
    if (event.kind !== 'cut') return [];
    const { client, at } = event;
    const run = runs.find((one) => one.client === client && isRunning(one, at) && isRunning(one, at + cutMs));
    // If the cut heals sooner, the leader may as well go on.
    const lasts = election.outages.some(
      (one) => one.kind === 'cut' && one.since === at && one.client === client && one.until > at + cutMs,
    );
    const struck = { event: index, at };
    return run && lasts ? [{ run, struck, how: 'was cut off', allowedMs: cutMs, explains: ['cut', 'loss'] }] : [];
  });
  return [...crashes, ...cuts];
}

export const takesOver: ElectionRule = {
  id: 'takes-over',
  title: 'Another node takes over from a leader that is lost',
  explanation:
    'Surviving the leader’s loss is what an election is for. Its claim ends by itself, and the others must notice that soon, by a watch that misses nothing or by asking.',
  source: 'The contract: time limits without faults',
  ...overVacancies(lossesOf),
};

export const handsOver: ElectionRule = {
  id: 'hands-over',
  title: 'Another node takes over at once from a leader that stops',
  explanation:
    'Every deployment stops the leader. If it leaves its claim to expire, or the next candidate looks too seldom, each deployment is an outage.',
  source: 'The contract: time limits without faults',
  ...overVacancies(({ runs }) =>
    runs.flatMap((run) =>
      run.stopping
        ? [{ run, struck: run.stopping, how: 'was told to stop', allowedMs: limits.handOverMs, explains: [] }]
        : [],
    ),
  ),
};

export const keepsLeading: ElectionRule = {
  id: 'keeps-leading',
  title: 'A leader stays while nothing happens to it',
  explanation:
    'Each change of leader interrupts the work. A leader that can reach the service has no reason to step down, even when other nodes come and go.',
  source: 'The contract: time limits without faults',
  reached: ({ reigns, endedAt, election }) =>
    reigns.some(({ began, ended }) => (ended?.at ?? endedAt) - began.at > election.schedule.ttlMs),
  check(books) {
    const reign = books.reigns.find(
      ({ run, ended }) =>
        ended?.by &&
        ended.event < (run.stopping?.event ?? Infinity) &&
        !recentOutages(books, ended.at, ended.at).some(({ client }) => client === run.client),
    );
    if (!reign) return null;
    return finding`${Name(reign.run)} took the lead ${when(reign.began)} and stepped down ${when(reign.ended!)}, although nothing had happened to it.`;
  },
};

export const aLeaderOnceFaultsStop: ElectionRule = {
  id: 'a-leader-once-faults-stop',
  title: 'Somebody leads once faults stop',
  explanation:
    'A candidate that has given up is worse than one that has crashed, because nobody restarts it. After any failure, expiry or lost watch, it must find its way back into the election.',
  source: 'The contract: `start`',
  check(books) {
    const { runs, reigns, endedAt } = books;
    const changes = runs.flatMap(({ started, stopping }) => (stopping ? [started.at, stopping.at] : [started.at]));
    const ends = books.election.outages.map(({ until }) => until);
    const allowedMs = recoveryMs(books);
    for (const since of [...changes, ...ends].sort((one, other) => one - other)) {
      const due = since + allowedMs;
      if (due >= endedAt || quietFor(books, due, allowedMs) > due || changes.some((at) => at > since && at <= due))
        continue;
      const waiting = runs.find((run) => isRunning(run, due));
      if (
        !waiting ||
        reigns.some(({ run, began, ended }) => isRunning(run, due) && began.at <= due && (ended?.at ?? Infinity) >= due)
      )
        continue;
      const late = when(deadline(books, waiting, due));
      if (reigns.length === 0 && ends.length === 0)
        return finding`Nothing went wrong, but ${name(waiting)} was still waiting ${late}, and nobody had led.`;
      return finding`${Name(waiting)} was running ${late}, but nobody led, although nothing had failed, started or stopped for ${seconds(allowedMs)}.`;
    }
    return null;
  },
};
