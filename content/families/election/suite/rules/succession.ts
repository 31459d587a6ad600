/** That somebody leads, and how soon. */
import { duration } from '#content/words/time.ts';
import { finding } from '#grader/check/finding.ts';
import type { Words } from '../../world/coordination.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Moment, Reign, Run } from '../books/book-entries.ts';
import { tenuresOf } from '../books/looking-back.ts';
import { actedOn } from './calls-told.ts';
import { isRunning, quietFor, recentOutages, recoveryMs } from './calm.ts';
import { lossTold } from './claims-told.ts';
import { trespassAt } from './conduct.ts';
import { overstays } from './overstaying.ts';
import { because, type Breach, firstOf, joined, Name, name, seconds, when, type ElectionRule } from './rule.ts';
import { nobodyLed } from './waiting.ts';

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
  /** The faults that the vacancy's own cause explains. */
  explains: readonly string[];
}

const isFilled = ({ reigns }: Books, { run, struck, allowedMs }: Vacancy): boolean =>
  reigns.some(
    (next) =>
      next.run !== run && (next.ended?.event ?? Infinity) > struck.event && next.began.at <= struck.at + allowedMs,
  );

/** Null if the contract promises nothing here, or the promise was kept. */
function staysVacant(books: Books, vacancy: Vacancy): Breach | null {
  if (isFilled(books, vacancy)) return null;
  const { run, struck, how, allowedMs, explains } = vacancy;
  const due = struck.at + allowedMs;
  const hasHeir = books.runs.some(
    (one) => one !== run && isRunning(one, struck.at - settledInMs) && isRunning(one, due),
  );
  const isOwn = (client: number, since: number, kind: string) =>
    client === run.client && since >= struck.at && explains.includes(kind);
  const disturbed =
    recentOutages(books, struck.at, due).some(({ client, since, kind }) => !isOwn(client, since, kind)) ||
    books.runs.some(
      (one) => one !== run && one.stopping && one.stopping.at <= due && (one.stopped?.at ?? Infinity) >= struck.at,
    );
  if (!hasHeir || disturbed || due >= books.endedAt) return null;
  const faultsEnd = Math.max(...books.election.outages.map(({ since, until }) => (since < struck.at ? until : -1)));
  const calm =
    faultsEnd < 0
      ? 'Nothing else went wrong'
      : `The earlier faults had been over for ${seconds(Math.floor((struck.at - faultsEnd) / 1_000) * 1_000)}`;
  const running = books.runs.filter((one) => one !== run && isRunning(one, due));
  return nobodyLed(
    books,
    running,
    due,
    (heir, late) =>
      finding`The leader, ${name(run)}, ${how} ${when(struck)}. ${calm}, but ${name(heir)} was still waiting ${seconds(allowedMs)} later, ${when(late)}.`,
  );
}

function overVacancies(candidatesOf: (books: Books) => Vacancy[]): Pick<ElectionRule, 'reached' | 'check'> {
  const vacanciesOf = (books: Books) =>
    candidatesOf(books).filter(({ run, struck }) => run.reigns.some((reign) => ledAt(reign, struck)));
  return {
    reached: (books) => vacanciesOf(books).some((vacancy) => isFilled(books, vacancy)),
    check: (books) => firstOf(vacanciesOf(books), (vacancy) => staysVacant(books, vacancy)),
  };
}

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

export const takesOver = ({ claim }: Words): ElectionRule => ({
  id: 'takes-over',
  title: 'Another node takes over from a leader that is lost',
  headline: 'Nobody replaced a lost leader in time',
  explanation: `Surviving the leader’s loss is what an election is for. Its ${claim} must end by itself, and the others must notice that soon, by a watch that misses nothing or by asking.`,
  source: 'The contract: time limits without faults',
  ...overVacancies(lossesOf),
});

export const handsOver = ({ claim }: Words): ElectionRule => ({
  id: 'hands-over',
  title: 'Another node takes over at once from a leader that stops',
  headline: 'Nobody replaced a stopped leader in time',
  explanation: `Every deployment stops the leader. If it leaves its ${claim} to expire, or the next candidate looks too seldom, each deployment is an outage.`,
  source: 'The contract: time limits without faults',
  ...overVacancies(({ runs }) =>
    runs.flatMap((run) =>
      run.stopping
        ? [{ run, struck: run.stopping, how: 'was told to stop', allowedMs: limits.handOverMs, explains: [] }]
        : [],
    ),
  ),
});

export const keepsLeading: ElectionRule = {
  id: 'keeps-leading',
  title: 'A leader stays while nothing happens to it',
  headline: 'A leader stepped down without a fault',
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
    const { run, began, proof, overstay } = reign;
    const ended = reign.ended!;
    const { hold, renewal } = books.election.on.words;
    const last = tenuresOf(books, ended).findLast((one) => one.run === run);
    const lost = last?.gone && last.gone.event > began.event ? last : undefined;
    const renewed = run.requests.some(({ by, event }) => by.name === renewal && event < ended.event);
    const told = joined(
      finding`${Name(run)} took the lead ${when(began)} and stepped down ${when(ended)}, with no recent fault of its own.`,
      actedOn(books, run, ended),
      lost
        ? lossTold(books, lost)
        : proof &&
            finding`Its ${hold} was safe until ${duration(proof.until)}${renewal && !renewed ? ', and it had sent no keep-alive' : ''}.`,
    );
    const cause = () =>
      trespassAt(books, lost?.gone) ?? (lost && overstay && because('steps-down-in-time', overstays(books, reign)));
    return { ...told, by: ended.by, atFault: run.client, cause };
  },
};

export const aLeaderOnceFaultsStop: ElectionRule = {
  id: 'a-leader-once-faults-stop',
  title: 'Somebody leads once faults stop',
  headline: 'The election was left without a leader',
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
      const waiting = runs.filter((run) => isRunning(run, due));
      const leaders = reigns.filter(({ began, ended }) => began.at <= due && (ended?.at ?? Infinity) >= due);
      // A leader that has stopped breaks `stops`, and the others may be right to wait for it.
      if (waiting.length === 0 || leaders.some(({ run }) => isRunning(run, due) || (run.stopped?.at ?? Infinity) < due))
        continue;
      const isFirst = !reigns.some(({ began }) => began.at <= due);
      const found = nobodyLed(books, waiting, due, (run, late) =>
        isFirst && ends.length === 0
          ? finding`${Name(run)} was still waiting ${when(late)}, although there had been no fault.`
          : finding`${Name(run)} was still waiting ${when(late)}, after ${seconds(allowedMs)} without a fault, a start or a stop.`,
      );
      return isFirst ? { ...found, headline: 'Nobody took the lead' } : found;
    }
    return null;
  },
};
