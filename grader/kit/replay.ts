/**
 * Turns a counterexample back into a schedule that can be played.
 *
 * Its data names no scenario, and omits settings that shrinking never changes. Both come from its origin: the schedule
 * that it was shrunk from, which the session's seed and the counterexample's seed identify together.
 */
import type { Replay } from '#contract/verdict/replay.ts';
import { described } from '../sim/described.ts';
import type { Play, Scenario } from './scenario/scenario.ts';
import { indexOfSeed, type Scheduled, schedulesOf } from './scenario/schedules.ts';
import { atMost, cannotReplay, Entry, uint32 } from './world/schedule-data.ts';

/** The counterexample of a flood has an entry per message. */
const entriesMax = 100_000;
/** How many of a session's schedules are searched for the origin, unless the session is asked for more. */
const originsSearched = 100_000;

interface Session {
  scenarios: readonly Scenario[];
  /** The seed of the verdict that has the counterexample. */
  seed: number;
  schedules: number;
}

/**
 * Throws an error that starts with "Cannot replay: " if the rule is unknown or the schedule is malformed or too large.
 */
export function rebuilt(session: Session, { seed, schedule, invariant }: Replay): Scheduled {
  if (!Number.isInteger(seed) || seed < 0 || seed > uint32[1])
    cannotReplay(`the counterexample’s seed is ${described(seed)}, not a 32-bit integer`);
  const scenarios = session.scenarios.filter(
    ({ rules }) => invariant === undefined || rules.some(({ id }) => id === invariant),
  );
  if (scenarios.length === 0) cannotReplay(`this kata has no rule ${JSON.stringify(invariant?.slice(0, 80))}`);
  if (!Array.isArray(schedule) || schedule.length === 0) cannotReplay('the schedule is empty');
  const entries = atMost(entriesMax, 'entries', schedule).map((data, index) => new Entry(data, index));

  const { origin, displaced } = originsOf(session, seed);
  const read = (scenario: Scenario) => scenario.fromData(entries, { ruleId: invariant, origin, displaced });
  const home = scenarios.find((scenario) => scenario.plan === origin?.plan);
  const play =
    (home && read(home)) ??
    theOnly(
      scenarios.flatMap((scenario) => read(scenario) ?? []),
      entries,
    );
  return { play, seed };
}

function originsOf(
  { scenarios, seed: sessionSeed, schedules }: Session,
  seed: number,
): { origin?: Play; displaced?: Play } {
  const index = indexOfSeed(sessionSeed, seed, Math.max(originsSearched, schedules));
  if (index === undefined) return {};
  const directed = scenarios.flatMap((scenario) => scenario.directed)[index];
  if (scenarios.every(({ share }) => share === 0)) return { origin: directed };
  const undirected = scenarios.map((scenario) => ({ ...scenario, directed: [] }));
  const seeded = schedulesOf(undirected, sessionSeed)(index)?.play;
  return directed ? { origin: directed, displaced: seeded } : { origin: seeded };
}

/**
 * Without an origin, all scenarios that can read the data must play it alike. A guess could pass code that still fails.
 */
function theOnly([first, ...others]: readonly Play[], entries: readonly Entry[]): Play {
  if (first === undefined)
    cannotReplay(`this kata cannot rebuild this schedule, which starts with ${described(entries[0]?.kind)}`);
  if (others.some(({ plan }) => plan.play !== first.plan.play))
    cannotReplay('the schedule fits several scenarios, and the verdict’s seed does not tell which one it came from');
  return first;
}
