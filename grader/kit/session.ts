/**
 * A session judges one submission, from its first schedule to its verdict. The result depends only on the suite,
 * program, seed and number of schedules, never on how many are explored at a time.
 *
 * Seeded schedules are short and varied, because those find more bugs per event than long ones. One process plays them
 * all: if idle slots shared them, a program that leaks memory would get another verdict on a busy machine.
 */
import type {
  CheckedSteps,
  Exploration,
  Explored,
  JudgeSession,
  KeepResult,
  SessionResult,
  SessionStage,
} from '#contract/judge/judge-session.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { violationsShown } from '#contract/verdict/violations.ts';
import { atOnce, type Steps } from '../check/steps.ts';
import { type Concluding, conclusionOf, type Found, provisionalResult } from './conclusion.ts';
import { type Broken, noteBreach } from './counterexample/breaches.ts';
import { keptCrash } from './counterexample/counterexample.ts';
import { stageBehindCrash } from './crash-stage.ts';
import { type Budget, eventBudget, seededMin } from './event-limits.ts';
import { maskedBreach } from './masked-breach.ts';
import { repeatSheet } from './repeats.ts';
import { rebuilt } from './replay.ts';
import { type ListedRule, ruleSheet } from './rule-sheet.ts';
import { type First, firstPart } from './sample.ts';
import { playOnce, unlessSuiteFails } from './scenario/playing.ts';
import type { Outcome } from './scenario/scenario.ts';
import { directedCountOf, type Scheduled, schedulesOf } from './scenario/schedules.ts';
import { goalRules, stageOf, type StageSheet, stageSheet } from './stages.ts';
import { checkNextStep } from './step-checks.ts';
import { samplePassedStep } from './step-sample.ts';
import { type CeilingReached, tooManyEvents } from './too-many-events.ts';
import { Overrun, sessionLog } from './world/log.ts';
import { unstartedOf } from './world/started.ts';

export interface SessionOptions extends Concluding, Exploration {
  /** Worst first. */
  rules: readonly ListedRule[];
  /** See `SuiteDefinition` for these five. */
  ceiling: number;
  budget?: Budget | undefined;
  eventsAfterFailure: number;
  isSeededOnly?: boolean | undefined;
  isThorough?: boolean | undefined;
  /** See `Suite.open`. */
  keep?: KeepResult | undefined;
}

/**
 * How many more schedules a session searches for other broken rules, once it has one and the directed schedules are
 * done.
 */
const schedulesAfterFailure = 100;
/**
 * If all schedules are seeded, few belong to the early stages. So the stages before a broken one get all that the
 * planned schedules give them, and then more, until either of these shares of that number is reached. They also stop at
 * `spentMax` of a pass's budget.
 */
const belowFailure = { playedMax: 0.5, drawnMax: 5, spentMax: 0.5 };
/** Most submissions fail, so a failure cuts the plan to this many schedules, however many the budget could pay for. */
const plannedWithFailure = 500;
/** Failing schedules kept for each broken rule. */
const breachesKept = 3;

/** A stage has not earned its points while it still has schedules to meet. */
const unproven = (stage: SessionStage): SessionStage =>
  stage.outcome === 'held' ? { ...stage, outcome: 'not-reached' } : stage;

/** Opens a session, which does not run the program until it explores. Throws if `replay` cannot be rebuilt. */
export function openSession(options: SessionOptions): Required<JudgeSession> {
  const { rules, harms, ceiling, budgeted = false, effort = 1, replay, hitsMax } = options;
  const { budget = { events: eventBudget, perExecution: 0 } } = options;
  const replayed = replay && rebuilt(options, replay);
  const schedules = replayed ? 1 : options.schedules;
  const schedulesWithFailure = budgeted ? Math.min(schedules, plannedWithFailure) : schedules;
  const isThorough = budgeted && options.isThorough;
  const bonus = new Set(rules.filter((rule) => rule.bonus).map(({ id }) => id));
  const goals = goalRules(options.stages);
  const sheet = ruleSheet(rules);
  const log = sessionLog(options.subject.meter);
  // One schedule says nothing about a stage, but the static checks must still know which stages to leave out.
  const stages = options.stages.filter(({ staticRules }) => !replayed || staticRules);
  const directed = directedCountOf(options.scenarios);
  const compulsory = directed + seededMin;
  const repeats = repeatSheet((play) => stageOf(stages, play));
  const failures = new Map<string, Broken>();
  let crashed: Found['crashed'];
  let reached: CeilingReached | undefined;
  let busiest: (Scheduled & { events: number }) | undefined;
  let first: First | undefined;
  /** Known once the program has been asked which stages it has started. */
  let course: { staging: StageSheet; scheduleAt: (index: number) => Scheduled | null } | undefined;
  /** The index of the next schedule. It runs ahead of `explored` if a stage is not played. */
  let next = 0;
  let explored = 0;
  let hits = 0;
  let concluded: SessionResult | undefined;
  let checked: CheckedSteps = { finished: false };
  let firstFailure: number | undefined;
  let eventsAtFailure = 0;
  /** Those of the schedules that an author wrote out. */
  let writtenEvents = 0;
  /** By stage: how many of the drawn schedules were played. */
  const playedIn = stages.map(() => 0);

  /** Whether the verdict has no room for another violation. There is always room for the first harm. */
  const full = (): boolean =>
    failures.size >= effort * violationsShown && (harms.size === 0 || [...harms].some((id) => failures.has(id)));

  const searchEnd = (): number => Math.max(firstFailure ?? 0, directed) + effort * schedulesAfterFailure;

  const spentShare = (): number => (log.events - writtenEvents + explored * budget.perExecution) / budget.events;

  const hasSpent = (share: number): boolean => budgeted && next >= compulsory && spentShare() >= share;

  /** Assumes that the remaining executions cost as much as those so far. */
  function planned(): number | undefined {
    if (!budgeted || !options.budget || explored === 0) return undefined;
    const done = Math.min(1, next / compulsory, spentShare());
    return Math.min(schedules, Math.round(explored / done));
  }

  /** Whether the search for broken rules is over. */
  const searched = (): boolean => {
    if (crashed) return true;
    if (firstFailure === undefined) return hasSpent(1);
    if (log.events - eventsAtFailure >= (budgeted ? options.eventsAfterFailure : ceiling)) return true;
    // Chance needs many breaches to find a short one.
    if (options.isSeededOnly) return explored >= schedulesWithFailure;
    if (next < directed) return false;
    return full() || next >= searchEnd();
  };

  function isOutOfSchedules(staging: StageSheet): boolean {
    if (!options.isSeededOnly || staging.firstBroken() === Infinity) return next >= schedules;
    if (isThorough) return next >= belowFailure.drawnMax * schedules;
    if (next < schedulesWithFailure) return false;
    const played = playedIn.slice(0, staging.firstBroken()).reduce((sum, count) => sum + count, 0);
    return (
      played >= belowFailure.playedMax * schedulesWithFailure || next >= belowFailure.drawnMax * schedulesWithFailure
    );
  }

  /** The stages before the first broken one lose none of their schedules, however badly a later one fails. */
  const finished = (staging: StageSheet): boolean => {
    if (reached || hits === hitsMax || isOutOfSchedules(staging)) return true;
    if (!searched()) return false;
    if (staging.firstBroken() === 0) return true;
    return options.isSeededOnly ? hasSpent(isThorough ? 1 : belowFailure.spentMax) : next >= searchEnd();
  };

  function isWanted({ play }: Scheduled, staging: StageSheet): boolean {
    if (searched()) return stageOf(stages, play) < staging.firstBroken();
    // A later stage's directed schedules list its broken rules. Its seeded ones can wait until the learner gets there.
    return next < directed || firstFailure === undefined || stageOf(stages, play) <= staging.firstBroken();
  }

  function* begun(): Steps<NonNullable<typeof course>> {
    if (course) return course;
    const staging = stageSheet(stages, yield* unstartedOf(stages, options), bonus);
    const scheduleAt = replayed ? () => replayed : schedulesOf(options.scenarios, options.seed, staging.unplayed);
    return (course = { staging, scheduleAt });
  }

  function* exploreOne(scheduled: Scheduled, staging: StageSheet): Steps<void> {
    if (next <= directed && repeats.isRepeat(scheduled.play)) {
      explored += 1;
      return staging.note(scheduled.play, new Map());
    }
    const { broken, observed, isUnjudged } = yield* playAndNote(scheduled, staging);
    if (isUnjudged) staging.noteUnjudged(scheduled.play);
    if (broken.length > 0 && observed && !replayed) yield* tryEarlierStages(scheduled, observed, staging);
    if (broken.length === 0 || reached || replayed || stageOf(stages, scheduled.play) >= staging.firstBroken()) return;
    const plainer = yield* maskedBreach(options, scheduled, Math.min(...broken), staging);
    if (plainer) yield* playAndNote(plainer, staging);
  }

  /** It notes no failure, so the session goes on as it would for a right program. */
  function* countOne({ play, seed }: Scheduled): Steps<void> {
    const outcome = yield* unlessSuiteFails(playOnce(options, play, seed, log));
    explored += 1;
    const isHit = outcome && (outcome.kind === 'crashed' || [...outcome.findings.keys()].some((id) => !bonus.has(id)));
    // No verdict can miss such a hit.
    if (isHit) hits = play.isWritten ? hitsMax! : hits + 1;
  }

  /** See `Plan.earlier`. */
  function* tryEarlierStages({ play, seed }: Scheduled, observed: unknown, staging: StageSheet): Steps<void> {
    for (const earlier of play.earlier(observed))
      if (!reached && stageOf(stages, earlier) < staging.firstBroken())
        yield* playAndNote({ play: earlier, seed }, staging);
  }

  /** `broken` has the indices of the stages whose required rules it broke. A crash may be due to any stage. */
  function* playAndNote(
    { play, seed }: Scheduled,
    staging: StageSheet,
  ): Steps<{ broken: number[]; observed?: unknown; isUnjudged?: true }> {
    const before = log.events;
    const brokenBefore = staging.firstBroken();
    const playing = playOnce(options, play, seed, log);
    const outcome = yield* brokenBefore === Infinity ? playing : unlessSuiteFails(playing);
    explored += 1;
    if (!outcome) return { broken: [], isUnjudged: true };
    const played = log.events - before;
    if (busiest === undefined || played > busiest.events) busiest = { play, seed, events: played };
    if (outcome.kind === 'crashed' && outcome.crash instanceof Overrun) {
      reached = { ceiling: played - 1, per: 'execution', busiest };
      return { broken: [] };
    }
    // Later schedules do not count, so that asking for more of them changes no verdict.
    if (next <= compulsory && log.events > ceiling) reached = { ceiling, per: 'verdict', busiest };
    sheet.note(outcome);
    if (next <= directed) repeats.note(play, outcome);
    if (outcome.kind === 'played') staging.note(play, outcome.findings);
    else if (replayed || stageOf(stages, play) >= brokenBefore) staging.noteCrash(play);
    else staging.noteCrash(play, yield* stageBehindCrash(options, { play, seed }));
    // The verdict is about the first broken stage. Within one stage, a crash after a broken rule is probably its
    // consequence, and says less.
    const isNewVerdict = staging.firstBroken() < brokenBefore;
    if (isNewVerdict)
      crashed = outcome.kind === 'crashed' ? { play, seed, crash: keptCrash(outcome.crash) } : undefined;
    if (outcome.kind === 'played') noteBreaches({ play, seed }, outcome, played);
    if (isNewVerdict) yield* keepProvisional(staging.results().map(unproven));
    if (outcome.kind === 'crashed') return { broken: [Infinity], observed: outcome.crash.observed };
    const broken = staging.brokenBy(play, outcome.findings);
    return { broken, observed: broken.length > 0 ? outcome.kept() : undefined };
  }

  /** `played` is the execution's number of events. */
  function noteBreaches({ play, seed }: Scheduled, outcome: Outcome & { kind: 'played' }, played: number): void {
    if (explored === 1) first = { play, seed, trace: firstPart(options, outcome.trace()) };
    for (const [id, finding] of outcome.findings) {
      const stage = stageOf(stages, play, id, finding);
      // A later stage's breach is never shown, and telling it is dear.
      if (stage > (failures.get(id)?.stage ?? stage)) continue;
      const events = outcome.told(finding)?.length ?? played;
      const breach = { play, seed, finding, observed: outcome.kept(), events, stage };
      noteBreach(failures, id, breach, outcome, breachesKept * effort);
      if (bonus.has(id) || goals.has(id) || firstFailure !== undefined) continue;
      firstFailure = next;
      eventsAtFailure = log.events;
    }
  }

  function foundSoFar(staged: SessionStage[]): Found {
    const logged = { events: log.events, traceHash: log.hash(), coverage: log.coverage() };
    const tally = {
      schedules: explored,
      ...logged,
      rules: sheet.results(),
      ...(staged.length > 0 && { stages: staged }),
    };
    return { tally, failures, crashed, first };
  }

  /** Only counts decide when this is called, so the verdict does not depend on where a clock later stops the job. */
  function* keepProvisional(staged: SessionStage[]): Steps<void> {
    if (options.keep) yield* options.keep(provisionalResult(options, foundSoFar(staged)));
  }

  const session = {
    *exploring(count: number): Steps<Explored> {
      const { staging, scheduleAt } = yield* begun();
      for (const end = explored + count; explored < end && !finished(staging);) {
        const scheduled = scheduleAt(next);
        const isPlayed = scheduled !== null && isWanted(scheduled, staging);
        next += 1;
        if (!isPlayed) continue;
        playedIn[stageOf(stages, scheduled.play)]! += 1;
        const before = log.events;
        yield* hitsMax === undefined ? exploreOne(scheduled, staging) : countOne(scheduled);
        if (scheduled.play.isWritten) writtenEvents += log.events - before;
      }
      const broken = [...failures.keys()].filter((id) => !bonus.has(id)).length;
      return {
        schedules: explored,
        planned: planned(),
        broken,
        ...(hitsMax !== undefined && { hits }),
        finished: finished(staging),
      };
    },
    *concluding(): Steps<SessionResult> {
      const staged = (yield* begun()).staging.results();
      const found = foundSoFar(staged);
      const hasFailed = firstFailure !== undefined || crashed;
      // A broken rule or a crash tells the learner more than a ceiling does.
      if (reached && !hasFailed) return { ...found.tally, ...(yield* tooManyEvents(options, reached)) };
      if (hasFailed || [...goals].some((id) => failures.has(id))) yield* keepProvisional(staged);
      return (concluded = yield* conclusionOf(options, found));
    },
    *checking(): Steps<CheckedSteps> {
      return (checked = concluded ? yield* checkNextStep(options, concluded, checked.steps) : { finished: true });
    },
    *sampling(): Steps<Trace | undefined> {
      return checked.steps && (yield* samplePassedStep(options, checked.steps));
    },
  };
  return {
    ...session,
    explore: (count) => atOnce(session.exploring(count)),
    conclude: () => atOnce(session.concluding()),
  };
}
