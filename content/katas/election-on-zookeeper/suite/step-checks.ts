/** The checks of the lesson's steps, in the order of steps.md. */
import { booksOf } from '#content/families/election/suite/books/books.ts';
import {
  beyondMs,
  blink,
  crash,
  fault,
  inLine,
  placedAt,
  schedule,
  stop,
  trouble,
  upTo,
} from '#content/families/election/suite/schedules/building-blocks.ts';
import {
  type ElectionCheck,
  type ElectionChecks,
  stepsDownByItself,
  stepsDownWhenStopped,
  stoppingRules,
} from '#content/families/election/suite/step-checks.ts';
import type { Election } from '#content/families/election/world/election.ts';
import { playElection } from '#content/families/election/world/play.ts';
import type { Schedule } from '#content/families/election/world/schedule.ts';
import { silent } from '#grader/kit/world/log.ts';
import type { ZooKeeperTypes } from '../world/calls.ts';
import { electionPathOf, zooKeeper } from '../world/coordination.ts';

const alone = (fresh: boolean): Schedule => schedule({ starts: [0], fresh, patient: false, drains: false });

/** The calls of `create` that ZooKeeper served. */
const creations = (election: Election) =>
  (election as Election<ZooKeeperTypes>).events.flatMap((event) =>
    event.kind === 'applied' && event.call.name === 'create' ? [event.call] : [],
  );

/**
 * No rule demands a znode of a node that never leads, so the first two checks look for theirs. They ask for little
 * else, or a typo in a later step's code would send the learner back to them.
 */
const createsTheQueue: ElectionCheck = {
  schedules: [],
  rules: [],
  *started(subject) {
    const fresh = alone(true);
    const election = yield* playElection(zooKeeper, fresh, subject, silent);
    return creations(election).some(({ path, mode }) => path === electionPathOf(fresh) && mode === 'PERSISTENT');
  },
};

const joinsTheQueue: ElectionCheck = {
  // After the blink, the node is `CONNECTED` again, and must not join a second time.
  schedules: [alone(true), { ...alone(false), faults: [fault(placedAt, 0, blink)], lastsMs: 10_000 }],
  rules: ['only-ephemeral-children', 'only-its-own', 'no-litter'],
  *started(subject) {
    for (const isFresh of [true, false]) {
      const election = yield* playElection(zooKeeper, alone(isFresh), subject, silent);
      const { stocks, reigns } = booksOf(election);
      if (stocks[0]!.every(({ claims }) => claims.length === 0)) return false;
      // A right program may do without a queue, and take one znode as a lock. Alone, it then leads.
      if (reigns.length === 0 && !creations(election).some(({ mode }) => mode.endsWith('SEQUENTIAL'))) return false;
    }
    return true;
  },
};

/** The second node starts once the first one's session has expired, so it needs no watch. */
const leadsWithItsNumber: ElectionCheck = {
  schedules: [
    schedule({
      starts: [0, placedAt + beyondMs],
      faults: [fault(placedAt, 0, crash)],
      patient: false,
      lastsMs: 2 * beyondMs,
      drains: false,
    }),
  ],
  rules: ['tokens-rise'],
};

const watchesTheNodeAhead: ElectionCheck = {
  schedules: [schedule({ starts: inLine(4), faults: [fault(placedAt, 'leader', stop)], drains: false })],
  rules: ['no-herd'],
};

const stopsAtAnyAwait: ElectionCheck = {
  schedules: upTo(5).map((nth) => schedule({ starts: [0], troubles: [trouble({ nth, fault: stop })] })),
  rules: stoppingRules,
};

export const checks: ElectionChecks = {
  leader: [createsTheQueue, joinsTheQueue],
  'hand-over': [stepsDownWhenStopped],
  departures: [stopsAtAnyAwait],
  outages: [stepsDownByItself],
  last: { leader: leadsWithItsNumber, 'hand-over': watchesTheNodeAhead },
};
