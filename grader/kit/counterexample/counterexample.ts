/** Turns a failure into a counterexample: the smallest schedule found to fail in the same way, with its trace. */
import type { Program, LocatedViolation } from '#contract/judge/judge-session.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Counterexample, Violation } from '#contract/verdict/verdict.ts';
import type { Finding } from '#grader/check/finding.ts';
import { type Failing, shrink } from '#grader/check/shrink.ts';
import type { Steps } from '#grader/check/steps.ts';
import { mayBeObserved, noteChanges, playedClosely, playOnce, unlessSuiteFails } from '../scenario/playing.ts';
import type { Play, Shown } from '../scenario/scenario.ts';
import type { Scheduled } from '../scenario/schedules.ts';
import { tallyLog } from '../world/log.ts';
import type { Crash, Subject } from '../world/subject.ts';
import { extents } from '../world/variables.ts';
import { partOf } from '../world/with-events.ts';
import { followWaits } from './blocked.ts';
import type { Breach, Broken } from './breaches.ts';
import { withDetails } from './details.ts';
import { pictured, pictureOf, seenIn } from './picture.ts';
import { withoutIdleTimers, withinBounds } from './within-bounds.ts';

/** The failing program, and the budget for shrinking. The budget counts executions and events, never time. */
export interface Shrinking {
  program: Program;
  subject: Subject;
  /** Executions for one counterexample. */
  triesMax: number;
  /** Events in those executions. */
  eventsMax: number;
  /** The index of a schedule's stage. A counterexample may not gain a fault that the learner has yet to meet. */
  stageOf(play: Play, rule?: string, finding?: Finding): number;
  /** Whether a smaller execution that breaks the rule may be shown. Default: any may. */
  admits?(observed: unknown): boolean;
}

/** A counterexample this short is easy enough to follow, so no further breach is shrunk. */
const shortEvents = 4;

/** A failing schedule while it is being shrunk. */
interface Smaller<Shows> extends Failing<Play> {
  seed: number;
  shows: Shows;
  observed: unknown;
}

/** A violation, and the last execution of its counterexample; null if that did not break the rule again. */
export interface Told {
  violation: Violation;
  last: Broken['first'] | null;
}

/** Reports a broken rule. Of the breaches kept, it shows the one that shrinks to the fewest events. */
export function* violationOf(shrinking: Shrinking, rule: string, broken: Broken, bonus: boolean): Steps<Told> {
  let budget = budgetOf(shrinking);
  function* attempt(play: Play, seed: number): Steps<Smaller<Finding> | undefined> {
    if (shrinking.stageOf(play) > broken.stage) return undefined;
    const before = budget.log.events;
    const outcome = yield* unlessSuiteFails(playOnce(shrinking, play, seed, budget.log, rule));
    const finding = outcome?.kind === 'played' ? outcome.findings.get(rule) : undefined;
    if (outcome?.kind !== 'played' || finding === undefined) return undefined;
    if (shrinking.stageOf(play, rule, finding) > broken.stage) return undefined;
    if (shrinking.admits?.(outcome.observed) === false) return undefined;
    const events = outcome.told(finding)?.length ?? budget.log.events - before;
    const observed = outcome.kept();
    return { schedule: play.writtenOut(observed), seed, shows: finding, observed, events };
  }
  const shown = (finding: Finding, observed: unknown): Shown<unknown> => ({
    kind: 'broken',
    ruleId: rule,
    finding,
    observed,
  });
  let best: Smaller<Finding> | undefined;
  for (const start of broken.shortest) {
    if (best !== undefined && (best.events <= shortEvents || budget.spent())) break;
    const spent = budget.half();
    const found = yield* shrink(
      begin(start),
      waysFrom(shown, (play) => attempt(play, start.seed)),
      spent,
    );
    if (best === undefined || simplerThan(found, best)) best = found;
  }
  if (best && best.events > (best.schedule.plan.readableEventsMax ?? Infinity)) {
    const { seed } = best;
    budget = budgetOf(shrinking);
    best = yield* shrink(
      best,
      waysFrom(shown, (play) => attempt(play, seed)),
      budget.spent,
    );
  }
  // The schedule and seed are the same, and instances share nothing, so it fails again unless the program has an
  // unknown source of randomness, such as the stack's depth. In that case, show the breach as it was found.
  const last = (best && (yield* again(shrinking, rule, best))) ?? null;
  return { violation: violationIn(last ?? broken.first, rule, broken, bonus), last };
}

/** Reports one execution's breach as it is, and plays nothing. */
export function violationIn(breach: Broken['first'], rule: string, broken: Broken, bonus: boolean): Violation {
  const { seed, play, observed } = breach;
  const { picture, cause } = breach.shown;
  const { headline, message, budget } = breach.finding;
  const counterexample = {
    seed,
    schedule: play.writtenOut(observed).asData(),
    ...picture,
    shrunkFrom: broken.first.events,
  };
  return {
    invariant: rule,
    bonus,
    headline,
    message,
    ...(cause && { cause }),
    ...(budget && { budget }),
    counterexample,
  };
}

/**
 * Plays the counterexample once more, so that no other execution pays for this. Adds the statement or else the function
 * that broke the rule, if that is certain, and the details of its events. Call it after everything else is concluded.
 * It keeps nothing else, so a program that detects it can only hide or change its own lines and output.
 */
export function* located(
  shrinking: Shrinking,
  { violation, last }: Told,
  extent = extents.full,
): Steps<LocatedViolation> {
  if (last === null || violation.budget) return violation;
  const { program } = shrinking;
  const { by } = last.finding;
  // A function's answer broke the rule, and no event took place.
  if (typeof by === 'function') return placed(violation, program.locate(by), program.locate(by));
  if (by === undefined && !mayBeObserved(last.events)) {
    yield* noteChanges(shrinking, last);
    return violation;
  }
  const withBlocked = followWaits(program, last);
  const { counterexample } = violation;
  const { outcome, origins } = yield* playedClosely(shrinking, last, counterexample.trace, extent);
  const same = seenIn(outcome, violation.invariant);
  if (same?.finding.message !== violation.message) return violation;
  if (same.cause?.finding.message !== violation.cause?.message) return violation;
  const trace = withDetails(counterexample.trace, pictureOf(same).picture.trace, program, extent);
  const placeOf = (finding: Finding | undefined): Place => finding?.by && program.locate(origins.get(finding.by));
  const detailed = { ...violation, counterexample: { ...counterexample, trace } };
  return withBlocked(placed(detailed, placeOf(same.finding), placeOf(same.cause?.finding)), same, origins);
}

type Place = ReturnType<Program['locate']>;

const placed = (violation: Violation, own: Place, ofCause: Place): LocatedViolation => ({
  ...violation,
  ...own,
  ...(violation.cause && { cause: { ...violation.cause, ...ofCause } }),
});

export interface CrashedAs {
  error: string;
  line: number | undefined;
  column: number | undefined;
  counterexample?: Counterexample;
}

/** What a session keeps of a crash. */
export interface KeptCrash extends Pick<Crash, 'message' | 'line' | 'column' | 'observed'> {
  /** The part of its trace that a verdict shows. Undefined if no event had happened yet. */
  shown: Trace | undefined;
  /** The length of the whole trace, which includes the event that did not finish. */
  events: number;
}

export function keptCrash({ message, line, column, observed, trace }: Crash): KeptCrash {
  const events = trace?.events.length ?? 0;
  return { message, line, column, observed, events, shown: events > 0 ? endOf(trace!) : undefined };
}

/** Reports a crash, with a shrunk counterexample unless no event had happened yet. */
export function* crashOf(shrinking: Shrinking, play: Play, seed: number, crash: KeptCrash): Steps<CrashedAs> {
  const budget = budgetOf(shrinking);
  const stage = shrinking.stageOf(play);
  function* attempt(candidate: Play): Steps<Smaller<KeptCrash> | undefined> {
    if (shrinking.stageOf(candidate) > stage) return undefined;
    const before = budget.log.events;
    const outcome = yield* unlessSuiteFails(playOnce(shrinking, candidate, seed, budget.log));
    if (outcome?.kind !== 'crashed') return undefined;
    if (outcome.crash.message !== crash.message || outcome.crash.line !== crash.line) return undefined;
    const shows = keptCrash(outcome.crash);
    const { observed } = shows;
    return { schedule: candidate.writtenOut(observed), seed, shows, observed, events: budget.log.events - before };
  }
  const start = { schedule: play, seed, shows: crash, observed: crash.observed, events: crash.events };
  const smallest = yield* shrink(
    start,
    waysFrom((_, observed) => ({ kind: 'crashed', observed }), attempt),
    budget.spent,
  );
  const { message: error, line, column, shown, events } = smallest.shows;
  if (!shown) return { error, line, column };
  const scheduled = { play: smallest.schedule, seed };
  const closer = mayBeObserved(events) ? yield* playedClosely(shrinking, scheduled, shown, extents.full) : null;
  if (!closer) yield* noteChanges(shrinking, scheduled);
  const again = closer?.outcome.kind === 'crashed' ? closer.outcome.crash : undefined;
  const trace = withDetails(shown, again?.trace && endOf(again.trace), shrinking.program, extents.full);
  // Behind the program protocol, a call has a line only while it is observed.
  const at = line === undefined && again?.message === error ? again : smallest.shows;
  return {
    error,
    line: at.line,
    column: at.column,
    counterexample: endingIn(smallest.shows, scheduled, trace, crash.events),
  };
}

/** Reports a crash as it was found, and plays nothing. */
export function crashAsFound(scheduled: Scheduled, crash: KeptCrash): CrashedAs {
  const { message: error, line, column, shown } = crash;
  return { error, line, column, ...(shown && { counterexample: endingIn(crash, scheduled, shown, crash.events) }) };
}

function endingIn(
  { observed }: KeptCrash,
  { play, seed }: Scheduled,
  trace: Trace,
  shrunkFrom: number,
): Counterexample {
  const last = trace.events.length - 1;
  return { seed, schedule: play.writtenOut(observed).asData(), violatedAt: last, causes: [last], shrunkFrom, trace };
}

/** The last events of a trace, as many as a verdict has room for, without the timers that changed nothing. */
export function endOf(trace: Trace): Trace {
  const { kept, missed } = withinBounds(trace.events, withoutIdleTimers(trace), [trace.events.length - 1]);
  return partOf(trace, kept, missed);
}

function begin({ play, finding, ...breach }: Breach): Smaller<Finding> {
  return { ...breach, schedule: play, shows: finding };
}

const waysFrom = <Shows>(
  shown: (shows: Shows, observed: unknown) => Shown<unknown>,
  attempt: (play: Play) => Steps<Smaller<Shows> | undefined>,
) => ({
  smaller: ({ schedule, shows, observed }: Smaller<Shows>) => schedule.smaller(shown(shows, observed)),
  shorter: ({ schedule, shows, observed }: Smaller<Shows>) => schedule.shorter(shown(shows, observed)),
  attempt,
});

/** Fewer events, or as many events and fewer decisions. */
function simplerThan(one: Smaller<Finding>, other: Smaller<Finding>): boolean {
  if (one.events !== other.events) return one.events < other.events;
  return one.schedule.asData().length < other.schedule.asData().length;
}

function* again(shrinking: Shrinking, rule: string, best: Smaller<Finding>): Steps<Broken['first'] | undefined> {
  const { schedule: play, seed, observed } = best;
  const outcome = yield* playOnce(shrinking, play, seed, tallyLog(shrinking.subject.meter));
  const seen = seenIn(outcome, rule);
  return seen && { play, seed, observed, ...pictured(seen) };
}

/** However many events they take. A schedule may need both to have its decisions written out for replays. */
const triesMin = 2;

/** One counterexample's budget. Each start may spend half of what is left, so that the first cannot take it all. */
function budgetOf({ subject, triesMax, eventsMax }: Shrinking) {
  const log = tallyLog(subject.meter);
  let tries = 0;
  const within = (moreTries: number, moreEvents: number) => {
    const triesEnd = tries + moreTries;
    const eventsEnd = log.events + moreEvents;
    return () => (tries >= triesMin && log.events >= eventsEnd) || tries++ >= triesEnd;
  };
  return {
    log,
    spent: within(triesMax, eventsMax),
    half: () => within((triesMax - tries) / 2, (eventsMax - log.events) / 2),
  };
}
