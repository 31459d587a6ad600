/**
 * A session judges one submission, from its first schedule to its verdict. The result depends only on the suite, guest,
 * seed and number of schedules, never on how many are explored at a time.
 */
import { atOnce, type Steps } from '../check/steps.ts';
import type { Explored, Guest, JudgeSession, LocatedViolation, SessionResult } from '../../contract/judge-session.ts';
import type { Replay } from '../../contract/replay.ts';
import { notStartedId, notStartedSentence } from '../../contract/stages.ts';
import type { Trace } from '../../contract/trace.ts';
import { violationsShown } from '../../contract/violations-shown.ts';
import { violationWithoutExecution } from '../../contract/without-execution.ts';
import { type Broken, noteBreach } from './breaches.ts';
import { crashOf, endOf, type Shrinking, type Told, violationOf } from './counterexample.ts';
import { located } from './located.ts';
import { type SessionLog, sessionLog } from './log.ts';
import { playOnce } from './playing.ts';
import { rebuilt } from './replay.ts';
import { type ListedRule, ruleSheet } from './rule-sheet.ts';
import { typicalSample } from './sample.ts';
import type { Play, Scenario } from './scenario.ts';
import { type Scheduled, schedulesOf } from './schedules.ts';
import { type Stage, type StageSheet, stageSheet, unstartedOf } from './stages.ts';
import { Crash, type Subject } from './subject.ts';

export interface SessionOptions {
  scenarios: readonly Scenario[];
  /** Worst first. */
  rules: readonly ListedRule[];
  /** The ids of the rules whose breach is harm. */
  harms: ReadonlySet<string>;
  stages: readonly Stage[];
  unfinishedAs: 'crashed' | 'failed';
  evidence: ((subject: Subject) => Steps<Record<string, string>>) | undefined;
  /** Events to spend in all: see `SuiteDefinition.eventsPerSchedule`. */
  eventsMax: number;
  subject: Subject;
  guest: Guest;
  /** 32 bits. */
  seed: number;
  schedules: number;
  /** Multiplies the effort spent on short counterexamples, to measure how short they can get. Default: 1. */
  effort?: number;
  /** A counterexample to play instead of exploring. `seed` is then the seed of the verdict that it comes from. */
  replay?: Replay;
}

/**
 * A submission that breaks no rule must pass at least this many schedules, even after its events are spent. Only the
 * time limit stops it sooner.
 */
const schedulesMin = 1_000;
/**
 * How many more schedules a session searches for other broken rules, once it has one and the directed schedules are
 * done.
 */
const schedulesAfterFailure = 200;
/** Failing schedules kept for each broken rule. */
const breachesKept = 3;
/** Executions, and events in them, spent on making one counterexample smaller. */
const shrinkTries = 1_000;
const shrinkEvents = 40_000;
const sampleEventsMax = 2_000;

/** Opens a session, which runs no guest code until it explores. Throws if `replay` cannot be rebuilt. */
export function openSession(options: SessionOptions): Required<JudgeSession> {
  const { guest, subject, rules, harms, effort = 1, replay } = options;
  const replayed = replay && rebuilt(options, replay);
  const schedules = replayed ? 1 : options.schedules;
  const severity = rules.map(({ id }) => id);
  const bonus = new Set(rules.filter((rule) => rule.bonus).map(({ id }) => id));
  const sheet = ruleSheet(rules);
  const log = sessionLog();
  const shrinking: Shrinking = {
    guest,
    subject,
    triesMax: replayed ? 0 : shrinkTries * effort,
    eventsMax: Math.min(shrinkEvents, options.eventsMax / 5) * effort,
  };
  // One schedule says nothing about a stage.
  const stages = replayed ? [] : options.stages;
  const directed = options.scenarios.reduce((sum, scenario) => sum + scenario.directed.length, 0);
  const failures = new Map<string, Broken>();
  let crashed: { play: Play; seed: number; crash: Crash } | undefined;
  let first: Trace = { nodes: 1, events: [] };
  /** Known once the guest has been asked which stages it has started. */
  let course: { staging: StageSheet; scheduleAt: (index: number) => Scheduled | null } | undefined;
  /** The index of the next schedule. It runs ahead of `explored` if a stage is not played. */
  let next = 0;
  let explored = 0;
  let firstFailure: number | undefined;
  let eventsAtFailure = 0;

  /** Whether the verdict has no room for another violation. There is always room for the first harm. */
  const full = (): boolean =>
    failures.size >= effort * violationsShown && (harms.size === 0 || [...harms].some((id) => failures.has(id)));

  const finished = (): boolean => {
    if (crashed || next >= schedules) return true;
    if (firstFailure === undefined) return next >= Math.max(directed, schedulesMin) && log.events >= options.eventsMax;
    if (log.events - eventsAtFailure >= (effort * options.eventsMax) / 5) return true;
    if (next < directed) return false;
    return full() || next >= Math.max(firstFailure, directed) + effort * schedulesAfterFailure;
  };

  function* begun(): Steps<NonNullable<typeof course>> {
    if (course) return course;
    const staging = stageSheet(stages, yield* unstartedOf(stages, options), bonus);
    const scheduleAt = replayed ? () => replayed : schedulesOf(options.scenarios, options.seed, staging.unplayed);
    return (course = { staging, scheduleAt });
  }

  function* exploreOne({ play, seed }: Scheduled, staging: StageSheet): Steps<void> {
    const before = log.events;
    const outcome = yield* playOnce(options, play, seed, log);
    explored += 1;
    sheet.note(outcome);
    staging.note(play, outcome);
    if (outcome.kind === 'crashed') {
      // A crash after a broken rule is probably its consequence, and says less. After only a broken bonus, the crash is
      // the verdict.
      if (firstFailure === undefined) crashed = { play, seed, crash: outcome.crash };
      return;
    }
    if (explored === 1) first = outcome.trace();
    for (const [id, finding] of outcome.findings) {
      const events = outcome.told(finding)?.length ?? log.events - before;
      noteBreach(
        failures,
        id,
        { play, seed, finding, observed: outcome.observed, events },
        outcome,
        breachesKept * effort,
      );
      if (bonus.has(id) || firstFailure !== undefined) continue;
      firstFailure = next;
      eventsAtFailure = log.events;
    }
  }

  function* judged(): Steps<SessionResult> {
    const staged = (yield* begun()).staging.results();
    const tally = {
      schedules: explored,
      ...toldBy(log),
      rules: sheet.results(),
      ...(staged.length > 0 && { stages: staged }),
    };
    if (crashed)
      return { kind: 'crashed', ...(yield* crashOf(shrinking, crashed.play, crashed.seed, crashed.crash)), ...tally };
    const missing = notStartedSentence(staged);
    if (missing !== '' && firstFailure === undefined) return { ...tally, ...unfinished(options, missing) };
    const broken = severity.filter((id) => failures.has(id));
    const worstFirst = [...broken.filter((id) => !bonus.has(id)), ...broken.filter((id) => bonus.has(id))];
    const told: Told[] = [];
    const worst = firstWith(replay?.invariant, worstFirst, effort * violationsShown);
    for (const id of worstFirst.filter((id) => worst.includes(id) || harms.has(id)))
      told.push(yield* violationOf(shrinking, id, failures.get(id) as Broken, bonus.has(id)));
    const violations: LocatedViolation[] = [];
    for (const one of told)
      violations.push({
        ...(yield* located(shrinking, one)),
        ...(harms.has(one.violation.invariant) && { harm: true }),
      });
    if (replayed) {
      // One schedule earns only a bonus that it put to the test.
      const held = tally.rules.filter((rule) => rule.bonus && rule.outcome === 'held').map(({ id }) => id);
      return { kind: 'explored', ...tally, violations, sample: endOf(first), bonus: held };
    }
    const typical = firstFailure === undefined ? yield* typicalSample(options) : null;
    const kept = [...bonus].filter((id) => !failures.has(id));
    return { kind: 'explored', ...tally, violations, sample: fitting(typical ?? first), bonus: kept };
  }

  const session = {
    *exploring(count: number): Steps<Explored> {
      const { staging, scheduleAt } = yield* begun();
      for (const end = explored + count; explored < end && !finished();) {
        const scheduled = scheduleAt(next++);
        if (scheduled) yield* exploreOne(scheduled, staging);
      }
      const broken = [...failures.keys()].filter((id) => !bonus.has(id)).length;
      return { schedules: explored, broken, finished: finished() };
    },
    *concluding(): Steps<SessionResult> {
      const result = yield* judged();
      return result.kind === 'explored' ? { ...result, ...(yield* evidenceOf(options)) } : result;
    },
  };
  return {
    ...session,
    explore: (count) => atOnce(session.exploring(count)),
    conclude: () => atOnce(session.concluding()),
  };
}

/** The result if nothing is wrong but stages that are not started. Whatever reads it, it is no pass. */
function unfinished({ unfinishedAs, seed }: SessionOptions, message: string) {
  if (unfinishedAs === 'crashed') return { kind: 'crashed', error: message, unfinished: true } as const;
  const standIn = violationWithoutExecution({ invariant: notStartedId, message, state: {} }, seed);
  const sample = standIn.counterexample.trace;
  return { kind: 'explored' as const, violations: [standIn], sample, bonus: [], unfinished: true as const };
}

/** Gathered last of all, so that it changes nothing else. A guest that throws on the way gives none. */
function* evidenceOf({ evidence, guest, subject, seed }: SessionOptions): Steps<Pick<SessionResult, 'texts'>> {
  if (!evidence) return {};
  guest.reseed(seed);
  try {
    return { texts: yield* evidence(subject) };
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    return {};
  }
}

/** A right program may have a fast ticker. Its sample must not cost it the pass, by exceeding the limit on output. */
const fitting = (sample: Trace): Trace => (sample.events.length > sampleEventsMax ? endOf(sample) : sample);

const toldBy = (log: SessionLog) => ({ events: log.events, traceHash: log.hash(), coverage: log.coverage() });

/** The first `count` ids. If `wanted` comes later, it takes the last place. */
function firstWith(wanted: string | undefined, ids: readonly string[], count: number): string[] {
  const first = ids.slice(0, count);
  return wanted !== undefined && ids.indexOf(wanted) >= count ? first.with(-1, wanted) : first;
}
