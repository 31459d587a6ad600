import type { Trace } from '#contract/verdict/trace.ts';
import type { NamedMistake, ScheduleEntry } from '#contract/verdict/verdict.ts';
import type { Finding } from '#grader/check/finding.ts';
import { isSteps, type Steps } from '#grader/check/steps.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Log } from '../world/log.ts';
import { type Entry, sameData } from '../world/schedule-data.ts';
import { Crash, type Subject } from '../world/subject.ts';
import type { Rule } from './rule.ts';

/**
 * How the schedule that is being shrunk failed. `observed` is what `Plan.kept` returned, or after a crash what `play` left
 * in `Crash.observed`.
 */
export type Shown<Observed> =
  | { kind: 'broken'; ruleId: string; finding: Finding; observed: Observed }
  | { kind: 'crashed'; observed: Observed | undefined };

/** A rule's id, and one of its breaches. */
export interface BrokenRule {
  rule: string;
  finding: Finding;
  /** Set if the finding is no breach, but names the mistake behind one. */
  mistake?: NamedMistake;
}

/** What a replay knows besides the schedule's data. */
export interface Hints<Schedule> {
  /** The rule that the counterexample broke. Undefined if it showed a crash. */
  ruleId: string | undefined;
  /** The schedule that it was shrunk from. Undefined if the seeds lead to no schedule of this scenario. */
  origin: Schedule | undefined;
  /** The origin instead, if the counterexample is older than the directed schedule that has since taken its place. */
  displaced?: Schedule | undefined;
}

/** Tells which schedules would only repeat an execution, because the program never reaches what sets them apart. */
export interface Repeats<Schedule, Observed> {
  /** Only schedules with the same key are compared. They may belong to different scenarios. */
  keyOf(schedule: Schedule): string;
  /**
   * Returns a test of whether another schedule with its key would make the same decisions. The test must say no when in
   * doubt. A session keeps it, so it must hold little memory, and nothing of the program.
   */
  testFrom(observed: Observed): { isRepeatedBy(other: Schedule): boolean };
}

/** One way to test a submission: its schedules, how to play one, and the rules that it must keep. */
export interface Plan<Schedule, Observed, Kept = Observed> {
  /** Kebab case. */
  id: string;
  /** What it does, in a few words. */
  title: string;
  /** Fixed schedules, played first. Each targets a bug that random schedules find late. */
  directed: readonly Schedule[];
  /** This scenario's weight among the seeded schedules. 0 if it has only directed ones. */
  share: number;
  seeded(random: Random): Schedule;
  /**
   * The seed of the program's `Math.random`, if this schedule needs particular draws. Default: the session picks one.
   */
  programSeed?(schedule: Schedule): number | undefined;
  /** Whether an author wrote it out. Every verdict plays it alike, and it costs nothing of the search's budget. */
  isWritten?(schedule: Schedule): boolean;
  /**
   * Plays one schedule. It must touch the program only through the subject, and throw nothing but a `Crash`. For an
   * asynchronous program it is a generator that yields whenever the program's microtasks must run. `only` is the
   * rule whose counterexample is being shrunk, if any.
   */
  play(schedule: Schedule, subject: Subject, log: Log, only?: string): Observed | Steps<Observed>;
  rules: readonly Rule<Observed>[];
  /**
   * If the scenario observes the answer of only one of the program's functions, returns that function. It is blamed for
   * every broken rule.
   */
  asked?(observed: Observed): unknown;
  /**
   * The first broken rule of this execution that led to the breach of `ruleId`. Answer null when in doubt, because a
   * learner mends the cause and expects the picture to change. Only a final counterexample is asked.
   */
  causeOf?(observed: Observed, ruleId: string, findings: ReadonlyMap<string, Finding>): BrokenRule | null;
  /**
   * If a schedule also runs the code of later stages: that schedule without them, one more at a time from the last. A
   * crash belongs to the stage whose removal ends it. If a later stage's mistake spoils a schedule, these test its own
   * stage instead, so a right program must pass them.
   */
  without?(schedule: Schedule): [stage: string, Schedule][];
  /**
   * What `earlier`, `smaller`, `shorter` and `writtenOut` need of a broken execution. A session keeps several of these while it plays
   * on. Default: the whole observation.
   */
  kept?(observed: Observed): Kept;
  /**
   * A broken execution again with only the faults of each earlier stage, the first stage first. A rare mistake may show
   * only in a late stage's many schedules, and these tell whether it needs that stage.
   */
  earlier?(kept: Kept): Schedule[];
  /** For directed schedules that sweep a fault over every call, or try every order. */
  repeats?: Repeats<Schedule, Observed>;
  /** Smaller schedules that might fail in the same way, boldest first. */
  smaller(schedule: Schedule, shown: Shown<Kept>): Iterable<Schedule>;
  /** Schedules that are no smaller, but might fail in the same way in fewer events. */
  shorter?(schedule: Schedule, shown: Shown<Kept>): Iterable<Schedule>;
  /** A counterexample that is still longer than this once the budget is spent gets the budget once more. */
  readableEventsMax?: number;
  /**
   * The schedule to store for a failure, if this one would not replay for good: the decisions that it led to, without
   * the adversary that made them. It plays nothing. Default: the schedule itself.
   */
  writtenOut?(schedule: Schedule, kept: Kept): Schedule;
  /** The schedule as plain decisions, enough to replay it. */
  asData(schedule: Schedule): ScheduleEntry[];
  /**
   * The inverse of `asData`. Returns null if the first entry shows that the data is another scenario's, and throws
   * through `cannotReplay` if it is malformed. Without this, only unshrunk directed schedules can be replayed.
   */
  fromData?(entries: readonly Entry[], hints: Hints<Schedule>): Schedule | null;
  /** The observation as a trace to draw. It must have at least one event. */
  trace(observed: Observed): Trace;
  /**
   * Indices of the events that a counterexample shows, in order. Default: all. They must include every event that the
   * finding cites, and may omit events that came after the violation or changed nothing.
   */
  told?(observed: Observed, finding: Finding): readonly number[];
  /**
   * Schedules that show the kata at its most typical. They do not affect the verdict: after a pass, one becomes its
   * sample.
   */
  typical?: readonly Schedule[];
  /** The part of a typical execution to show, or null to try the next. Default: its whole trace. */
  sample?(observed: Observed): Trace | null;
}

/** The result of playing a schedule. */
export type Outcome =
  | {
      kind: 'played';
      findings: ReadonlyMap<string, Finding>;
      /** Only the scenario knows its shape. */
      observed: unknown;
      /** See `Plan.kept`. */
      kept(): unknown;
      /** Those of the given rules that it put to the test. */
      reached(among: ReadonlySet<string>): string[];
      causeOf(rule: string): BrokenRule | null;
      trace(): Trace;
      sample(): Trace | null;
      /** Null means all events. */
      told(finding: Finding): readonly number[] | null;
    }
  | { kind: 'crashed'; crash: Crash };

/** A schedule bound to its scenario, so that a session can hold schedules of different shapes in one list. */
export interface Play {
  /** Identifies its scenario. */
  plan: { id: string; play: unknown; repeats?: Repeats<unknown, unknown>; readableEventsMax?: number };
  schedule: unknown;
  programSeed?: number | undefined;
  isWritten?: boolean | undefined;
  /** Checks every rule, or `only` this one. */
  attempt(subject: Subject, log: Log, only?: string): Steps<Outcome>;
  without(): [stage: string, Play][];
  earlier(kept: unknown): Play[];
  smaller(shown: Shown<unknown>): Iterable<Play>;
  shorter(shown: Shown<unknown>): Iterable<Play>;
  /** `kept` is undefined if a crash left nothing. */
  writtenOut(kept: unknown): Play;
  asData(): ScheduleEntry[];
}

export interface Scenario {
  id: string;
  plan: Play['plan'];
  share: number;
  rules: readonly { id: string; title: string; headline?: string; harm?: true; onAnyDate?: true }[];
  directed: readonly Play[];
  typical: readonly Play[];
  seeded(random: Random): Play;
  /** Null if the data is not this scenario's. */
  fromData(entries: readonly Entry[], hints: Hints<Play>): Play | null;
}

/** A scenario that still knows the type of its schedules, so that a step's check can bring its own. */
export interface ScenarioOf<Schedule> extends Scenario {
  playOf(schedule: Schedule): Play;
}

/** Hides a plan's types, so that one suite can hold scenarios whose schedules and observations differ. */
export function scenario<Schedule, Observed, Kept = Observed>(
  plan: Plan<Schedule, Observed, Kept>,
): ScenarioOf<Schedule> {
  const bind = (schedule: Schedule): Play => ({
    plan,
    schedule,
    programSeed: plan.programSeed?.(schedule),
    isWritten: plan.isWritten?.(schedule),
    attempt: (subject, log, only) => attempt(plan, schedule, subject, log, only),
    without: () => plan.without?.(schedule).map(([stage, plainer]) => [stage, bind(plainer)]) ?? [],
    earlier: (kept) => plan.earlier?.(kept as Kept).map(bind) ?? [],
    *smaller(shown) {
      for (const smaller of plan.smaller(schedule, shown as Shown<Kept>)) yield bind(smaller);
    },
    *shorter(shown) {
      for (const shorter of plan.shorter?.(schedule, shown as Shown<Kept>) ?? []) yield bind(shorter);
    },
    writtenOut: (kept) => bind(plan.writtenOut && kept ? plan.writtenOut(schedule, kept as Kept) : schedule),
    asData: () => plan.asData(schedule),
  });
  return {
    id: plan.id,
    plan,
    share: plan.share,
    rules: plan.rules,
    directed: plan.directed.map(bind),
    typical: plan.typical?.map(bind) ?? [],
    playOf: bind,
    seeded: (random) => bind(plan.seeded(random)),
    fromData(entries, { ruleId, origin, displaced }) {
      const schedule = plan.fromData
        ? plan.fromData(entries, {
            ruleId,
            origin: origin?.plan === plan ? (origin.schedule as Schedule) : undefined,
            displaced: displaced?.plan.play === plan.play ? (displaced.schedule as Schedule) : undefined,
          })
        : (plan.directed.find((directed) => sameData(entries, plan.asData(directed))) ?? null);
      return schedule === null ? null : bind(schedule);
    },
  };
}

function* attempt<Schedule, Observed, Kept>(
  plan: Plan<Schedule, Observed, Kept>,
  schedule: Schedule,
  subject: Subject,
  log: Log,
  only: string | undefined,
): Steps<Outcome> {
  let observed: Observed;
  try {
    const played = plan.play(schedule, subject, log, only);
    observed = isSteps(played) ? yield* played : played;
  } catch (error) {
    if (error instanceof Crash) return { kind: 'crashed', crash: error };
    throw error;
  }
  const completed = (found: Finding, rule: Rule<Observed> | undefined): Finding => ({
    ...found,
    headline: found.headline ?? rule?.headline,
    ...(plan.asked && { by: plan.asked(observed) as object }),
  });
  const findings = new Map<string, Finding>();
  for (const rule of plan.rules) {
    if (only !== undefined && rule.id !== only) continue;
    const found = rule.check(observed);
    if (found) findings.set(rule.id, completed(found, rule));
  }
  let kept: unknown;
  return {
    kind: 'played',
    findings,
    observed,
    kept: () => (kept ??= plan.kept ? plan.kept(observed) : observed),
    reached: (among) =>
      plan.rules.filter((rule) => among.has(rule.id) && (rule.reached?.(observed) ?? true)).map(({ id }) => id),
    causeOf(ruleId) {
      const cause = plan.causeOf?.(observed, ruleId, findings);
      if (!cause) return null;
      const rule = plan.rules.find(({ id }) => id === cause.rule);
      return { ...cause, finding: completed(cause.finding, rule) };
    },
    trace: () => plan.trace(observed),
    sample: () => (plan.sample ? plan.sample(observed) : plan.trace(observed)),
    told: (finding) => plan.told?.(observed, finding) ?? null,
  };
}
