/**
 * The execution that shows what the last step that passed has brought. It is played after the steps' checks, so it
 * changes nothing else in a verdict. Its seeds are fixed, so a step's picture changes only with the program.
 */
import type { LocatedSteps } from '#contract/judge/judge-session.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Steps } from '../check/steps.ts';
import type { Concluding } from './conclusion.ts';
import { withoutIdleTimers } from './counterexample/within-bounds.ts';
import { playOnce } from './scenario/playing.ts';
import type { Outcome, Play, ScenarioOf } from './scenario/scenario.ts';
import { type StepSample, stageOf } from './stages.ts';
import { inspected } from './world/inspecting.ts';
import { tallyLog } from './world/log.ts';
import { partOf } from './world/with-events.ts';

/** Every submission stores one. `units` are UTF-16 units of JSON, without the variables. */
export const sampleLimits = { events: 25, units: 16_000, variableUnits: 4_000 };
/** No further schedule is tried after this many events. */
const playedEventsMax = 2_000;

type Played = Extract<Outcome, { kind: 'played' }>;

/** For `StepSample.until`: the `nth` event of this sort, from 1. */
export const nthEvent =
  (nth: number, isWanted: (event: TraceEvent) => unknown) =>
  ({ events }: Trace): number =>
    events.flatMap((event, index) => (isWanted(event) ? [index] : []))[nth - 1] ?? -1;

/** Undefined if no step has passed, or no schedule shows it. */
export function* samplePassedStep(options: Concluding, { within }: LocatedSteps): Steps<Trace | undefined> {
  const { stages } = options;
  if (!within) return undefined;
  const index = stages.findIndex(({ id }) => id === within.stage) - (within.held > 0 ? 0 : 1);
  if (index < 0) return undefined;
  const { scenarios = [], checks = [], samples = [] } = stages[index]!;
  const step = within.held > 0 ? within.held - 1 : checks.length;
  const check = checks[step];
  const { schedules = [], ...sample } = samples[step] ?? {};

  function keepsRules(play: Play, { findings, reached }: Played): boolean {
    const last = Math.max(index, stageOf(stages, play));
    if (!check) return [...findings].every(([id, finding]) => stageOf(stages, play, id, finding) > last);
    const isTested = check.rules.length === 0 || reached(new Set(check.rules)).length > 0;
    return isTested && check.rules.every((id) => !findings.has(id));
  }
  const show: Show = (play, outcome) => (keepsRules(play, outcome) ? storyIn(outcome, sample) : null);

  const own = schedules.map((schedule) => (scenarios[0] as ScenarioOf<unknown>).playOf(schedule));
  return (yield* firstShort(options, own, show)) ?? (yield* firstShort(options, check?.plays() ?? [], show));
}

interface Story {
  trace: Trace;
  /** How many events it had before it was cut to the limit. */
  length: number;
}

type Show = (play: Play, outcome: Played) => Story | null;

/** The first story that needs no cut, or else the shortest. */
function* firstShort(options: Concluding, plays: readonly Play[], show: Show): Steps<Trace | undefined> {
  const log = tallyLog(options.subject.meter);
  function* told(seed: number): Steps<Story | null> {
    const outcome = yield* playOnce(options, plays[seed]!, seed, log);
    return outcome.kind === 'played' ? show(plays[seed]!, outcome) : null;
  }
  let best: (Story & { seed: number }) | undefined;
  for (const seed of plays.keys()) {
    const story = yield* told(seed);
    if (story && story.length < (best?.length ?? Infinity)) best = { ...story, seed };
    if ((best && best.length <= sampleLimits.events) || log.events > playedEventsMax) break;
  }
  if (!best) return undefined;
  function* again(seed: number): Steps<Trace | null> {
    return (yield* told(seed))?.trace ?? null;
  }
  const extent = { eventsMax: sampleLimits.events, unitsMax: sampleLimits.variableUnits };
  return yield* inspected(options, best.trace, again(best.seed), extent);
}

function storyIn(outcome: Played, sample: StepSample): Story | null {
  const whole = sample.trace?.(outcome.observed) ?? outcome.trace();
  const end = sample.until?.(whole) ?? whole.events.length - 1;
  if (end < 0) return null;
  const told = (outcome.told({ message: '', causes: [end], cited: [] }) ?? withoutIdleTimers(whole)).filter(
    (one) => one <= end,
  );
  const missed = excess(whole, told);
  const kept = told.filter((event) => !missed.has(event));
  const trace = partOf(whole, kept, [...missed]);
  return JSON.stringify(trace).length > sampleLimits.units ? null : { trace, length: told.length };
}

/** The events that a story has no room for: first those that keep recurring, such as heartbeats, and then the earliest. */
function excess({ events }: Trace, told: readonly number[]): Set<number> {
  const seen = new Map<string, number>();
  const repeats = told.slice(0, -1).filter((event) => {
    const { node, kind, message, sent = [], state, ledger } = events[event]!;
    const gist = JSON.stringify([node, kind, message?.type, sent.map(({ type }) => type), state, ledger]);
    seen.set(gist, (seen.get(gist) ?? 0) + 1);
    return seen.get(gist)! > 2;
  });
  return new Set([...new Set([...repeats, ...told])].slice(0, Math.max(0, told.length - sampleLimits.events)));
}
