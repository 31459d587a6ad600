/** Rebuilds a schedule from a counterexample's data: the inverse of `asData`. */
import { dayMs } from '#contract/time-units.ts';
import { atMost, type Entry, type Range } from '#grader/kit/world/schedule-data.ts';
import {
  type Arrival,
  bodies,
  callMsMax,
  epochMs,
  type OwnTrouble,
  type RequestPlan,
  type Schedule,
  type Trouble,
} from './schedule.ts';
import type { Store } from './store.ts';

/** Sentences call requests A to Z. */
export const requestsMax = 26;
const troublesMax = 100;
const turnsMax = 1_000;
const keyLengthMax = 1_000;
/** For request numbers and call counts. A number that never comes up is harmless. */
const index: Range = [0, 1_000];

/** Null unless the first entry is a request. */
export function fromData(entries: readonly Entry[], store: Store): Schedule | null {
  if (entries[0]?.kind !== 'request') return null;
  const requests: RequestPlan[] = [];
  const troubles: Trouble[] = [];
  let turns: number[] | undefined;
  let timed = false;
  let startMs: number | undefined;
  for (const entry of entries) {
    if (entry.kind === 'request') requests.push(readRequest(entry));
    else if (entry.kind === 'turns' && turns === undefined) turns = entry.integers('of', index, [0, turnsMax]);
    else if (entry.kind === 'timed') timed = true;
    else if (entry.kind === 'start') startMs = entry.integer('ms', [epochMs, 2 * epochMs]);
    else troubles.push(readTrouble(entry, store));
  }
  return {
    requests: atMost(requestsMax, 'requests', requests),
    troubles: atMost(troublesMax, 'troubles', troubles),
    turns: turns ?? [],
    ...(timed && { timed }),
    ...(startMs !== undefined && { startMs }),
  };
}

const readRequest = (entry: Entry): RequestPlan => ({
  arrives: readArrival(entry),
  key: entry.has('key') ? entry.text('key', keyLengthMax) : null,
  ...(entry.has('clash') && { clash: entry.integer('clash', index) }),
  body: entry.integer('body', [0, bodies.length - 1]),
  reordered: entry.boolean('reordered'),
  proxied: entry.has('proxied') && entry.boolean('proxied'),
  lost: entry.boolean('lost'),
});

function readArrival(entry: Entry): Arrival {
  const kind = entry.oneOf('arrives', ['together', 'during-charge', 'later', 'after', 'forgotten', 'overdue']);
  const hasMs = kind === 'later' || kind === 'after' || (kind === 'forgotten' && entry.has('ms'));
  return hasMs ? { kind, ms: entry.integer('ms', [0, 10 * dayMs]) } : { kind };
}

function readTrouble(entry: Entry, store: Store): Trouble {
  // The cast makes the compiler check each case against `Trouble`; `default` handles every other string.
  const kind = entry.kind as Trouble['kind'];
  const call = () => ({ request: entry.integer('request', index), nth: entry.integer('nth', index) });
  const how = !store.readable && entry.has('how') && { how: entry.oneOf('how', ['turned-away', 'unheard']) };
  const own = (trouble: OwnTrouble): Trouble => (store.troubles.includes(trouble.kind) ? trouble : entry.unexpected());
  switch (kind) {
    case 'failover':
      return own({
        kind,
        ...call(),
        on: entry.oneOf('on', ['store', 'charge']),
        writes: entry.integer('writes', index),
      });
    case 'sent-twice':
      return own({ kind, ...call(), ms: entry.integer('ms', [0, callMsMax]) });
    case 'stale-reads':
      return own({ kind, writes: entry.integer('writes', index) });
    case 'prompt-deletion':
      return own({ kind });
    case 'store-fails':
      return { kind, ...call(), ...how };
    case 'charge-fails': {
      const code = entry.oneOf('code', ['CARD_DECLINED', 'CHARGE_UNAVAILABLE', 'CHARGE_TIMEOUT']);
      return { kind, ...call(), code, applied: entry.boolean('applied') };
    }
    case 'killed':
      return {
        kind,
        ...call(),
        on: entry.oneOf('on', ['store', 'charge', 'sleep']),
        applied: entry.boolean('applied'),
      };
    case 'store-down':
      return { kind, from: entry.oneOf('from', ['start', 'charge']), until: entry.integer('until', index), ...how };
    case 'charges-down':
    case 'charges-unheard':
      return { kind, until: entry.integer('until', index) };
    case 'late-answer':
      return { kind, ...call(), ms: entry.integer('ms', [0, callMsMax]) };
    case 'slow':
      return { kind, ...call(), on: entry.oneOf('on', ['store', 'charge']), ms: entry.integer('ms', [0, callMsMax]) };
    default:
      kind satisfies never;
      return entry.unexpected();
  }
}
