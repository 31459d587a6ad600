/** Turns what a session has found into its result: shrinks the counterexamples that it shows, and finds their lines. */
import type { Program, LocatedViolation, SessionResult, SessionStage, Tally } from '#contract/judge/judge-session.ts';
import { chooseLead } from '#contract/verdict/lead.ts';
import type { Replay } from '#contract/verdict/replay.ts';
import { notStartedId, notStartedSentence } from '#contract/verdict/stages.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { RuleResult } from '#contract/verdict/verdict.ts';
import { violationsShown, violationWithoutExecution } from '#contract/verdict/violations.ts';
import type { Steps } from '../check/steps.ts';
import type { Broken } from './counterexample/breaches.ts';
import { crashOf, endOf, violationOf, located, type Shrinking, type Told } from './counterexample/counterexample.ts';
import { hiddenByDate, missingBehind } from './missing-facility.ts';
import { playOnce } from './scenario/playing.ts';
import type { Play, Scenario } from './scenario/scenario.ts';
import { type Stage, stageOf } from './stages.ts';
import { tallyLog } from './world/log.ts';
import { Crash, type Subject } from './world/subject.ts';

/** The options of a session that its conclusion needs. */
export interface Concluding {
  scenarios: readonly Scenario[];
  stages: readonly Stage[];
  /** The ids of the rules whose breach is harm. */
  harms: ReadonlySet<string>;
  unfinishedAs: 'crashed' | 'failed';
  evidence: ((subject: Subject) => Steps<Record<string, string>>) | undefined;
  subject: Subject;
  program: Program;
  /** 32 bits. */
  seed: number;
  /** Multiplies the effort spent on short counterexamples, to measure how short they can get. Default: 1. */
  effort?: number;
  /** A counterexample to play instead of exploring. `seed` is then the seed of the verdict that it comes from. */
  replay?: Replay;
}

/** What the schedules showed. */
export interface Found {
  /** Its rules are worst first. */
  tally: Tally & { rules: RuleResult[]; stages?: SessionStage[] };
  /** By rule, bonuses included. */
  failures: ReadonlyMap<string, Broken>;
  crashed: { play: Play; seed: number; crash: Crash } | undefined;
  /** The first schedule's trace. */
  first: Trace;
}

/** Executions, and events in them, spent on shrinking the counterexample that a verdict opens with. */
const thorough = { triesMax: 1_000, eventsMax: 40_000 };
/**
 * The others get their turn once that mistake is mended. They still need the first tries, which write a schedule's
 * decisions out for replays, and the boldest cuts cost less than storing what they remove.
 */
const brief = { triesMax: 12, eventsMax: 1_000 };

/** A crash or a broken rule comes before any stage that is not started. A replay is never unfinished. */
export function* conclusionOf(options: Concluding, found: Found): Steps<SessionResult> {
  const { tally, crashed } = found;
  if (crashed) {
    const crash = yield* crashOf(shrinkingOf(options), crashed.play, crashed.seed, crashed.crash);
    const cause = yield* missingBehind(options, crashed);
    return { kind: 'crashed', ...crash, ...cause, ...(cause ? unaccused(tally) : tally) };
  }
  for (const { id, bonus } of tally.rules) {
    const broken = bonus ? undefined : found.failures.get(id);
    const cause = broken && (yield* missingBehind(options, broken.first, id));
    if (cause) return { kind: 'crashed', ...cause, ...unaccused(tally) };
  }
  const failed = tally.rules.some(({ id, bonus }) => !bonus && found.failures.has(id));
  const missing = options.replay ? '' : notStartedSentence(tally.stages ?? []);
  const passes = !failed && missing === '' && !options.replay;
  const hidden = passes ? yield* hiddenByDate(options, tally.schedules) : undefined;
  // Its lists would say that everything held.
  if (hidden) return { kind: 'crashed', ...hidden, ...tally, rules: undefined, stages: undefined };
  const result = missing !== '' && !failed ? unfinished(options, missing) : yield* judged(options, found, failed);
  return { ...tally, ...result, ...(result.kind === 'explored' ? yield* evidenceOf(options) : {}) };
}

/** A rule that broke for want of a facility has had no fair test. */
const unaccused = (tally: Found['tally']): Found['tally'] => ({
  ...tally,
  rules: tally.rules.map((rule) => (rule.outcome === 'broken' ? { ...rule, outcome: 'not-reached' } : rule)),
});

function* judged(options: Concluding, found: Found, failed: boolean) {
  const { tally, failures, first } = found;
  const violations = yield* shownViolations(options, found);
  // One schedule earns only a bonus that it put to the test.
  const bonus = tally.rules
    .filter(({ id, bonus, outcome }) => bonus && (options.replay ? outcome === 'held' : !failures.has(id)))
    .map(({ id }) => id);
  if (options.replay) return { kind: 'explored' as const, violations, sample: endOf(first), bonus };
  const typical = failed ? null : yield* typicalSample(options);
  // A shrunk execution may break a rule that no explored one did.
  const rules = tally.rules.map((rule): RuleResult =>
    failed && violations.some(({ cause }) => cause?.invariant === rule.id) ? { ...rule, outcome: 'broken' } : rule,
  );
  return { kind: 'explored' as const, violations, rules, sample: fitting(typical ?? first), bonus };
}

/** The worst broken rules, bonuses last. The lead and every harm are among them, even from far down the list. */
function* shownViolations(options: Concluding, { tally, failures }: Found): Steps<LocatedViolation[]> {
  const { harms, stages, replay, effort = 1 } = options;
  const broken = tally.rules
    .filter(({ id }) => failures.has(id))
    .toSorted((a, b) => Number(a.bonus) - Number(b.bonus))
    .map(({ id, bonus }) => {
      const stage = bonus || replay ? undefined : stages[failures.get(id)!.stage]?.id;
      return { invariant: id, bonus, ...(harms.has(id) && { harm: true as const }), ...(stage && { stage }) };
    });
  const lead = chooseLead(broken, stages);
  const ids = broken.map(({ invariant }) => invariant);
  const worst = firstWith(replay?.invariant, ids, effort * violationsShown);
  const shown = broken.filter((rule) => worst.includes(rule.invariant) || rule.harm || rule === lead);

  const shrinking = shrinkingOf(options);
  const told: Told[] = [];
  for (const rule of shown) {
    const breaches = failures.get(rule.invariant)!;
    // A pass has no lead, but may show a missed bonus.
    const isFirst = rule === (lead ?? shown[0]);
    const shortest = isFirst ? breaches.shortest : breaches.shortest.slice(0, 1);
    const budget = isFirst ? shrinking : shrinkingOf(options, brief);
    told.push(yield* violationOf(budget, rule.invariant, { ...breaches, shortest }, rule.bonus));
  }
  const violations: LocatedViolation[] = [];
  for (const [index, rule] of shown.entries())
    violations.push({ ...(yield* located(shrinking, told[index]!)), ...rule, ...(rule === lead && { lead: true }) });
  return violations;
}

const shrinkingOf = ({ program, subject, stages, replay, effort = 1 }: Concluding, budget = thorough): Shrinking => ({
  program,
  subject,
  triesMax: replay ? 0 : budget.triesMax * effort,
  eventsMax: budget.eventsMax * effort,
  stageOf: (play, rule, finding) => stageOf(stages, play, rule, finding),
});

/** The result if the only fault is a stage that is not started. Its kind keeps any reader from seeing a pass. */
function unfinished({ unfinishedAs, seed }: Concluding, message: string) {
  if (unfinishedAs === 'crashed') return { kind: 'crashed', error: message, unfinished: true } as const;
  const standIn = violationWithoutExecution({ invariant: notStartedId, message, state: {} }, seed);
  const sample = standIn.counterexample.trace;
  return { kind: 'explored' as const, violations: [standIn], sample, bonus: [], unfinished: true as const };
}

/** Gathers the evidence last, so that doing so changes nothing else. There is none if the program throws. */
function* evidenceOf({ evidence, program, subject, seed }: Concluding): Steps<Pick<SessionResult, 'texts'>> {
  if (!evidence) return {};
  program.reseed(seed);
  try {
    return { texts: yield* evidence(subject) };
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    return {};
  }
}

/**
 * The execution that a pass shows: the first typical schedule that keeps every rule and that its scenario wants to
 * show. It is played after the exploration, so it changes neither the verdict nor its trace hash.
 */
function* typicalSample(sampling: Concluding): Steps<Trace | null> {
  for (const [index, play] of sampling.scenarios.flatMap(({ typical }) => typical).entries()) {
    // Each gets its own seed, or code that draws from Math.random would do the same in all of them.
    const outcome = yield* playOnce(sampling, play, (sampling.seed + index) >>> 0, tallyLog(sampling.subject.meter));
    const sample = outcome.kind === 'played' && outcome.findings.size === 0 ? outcome.sample() : null;
    if (sample) return sample;
  }
  return null;
}

const sampleEventsMax = 2_000;

/** Shortens a long sample, or a right program with a fast ticker would exceed the limit on output. */
const fitting = (sample: Trace): Trace => (sample.events.length > sampleEventsMax ? endOf(sample) : sample);

/** The first `count` ids. If `wanted` comes later, it takes the last place. */
function firstWith(wanted: string | undefined, ids: readonly string[], count: number): string[] {
  const first = ids.slice(0, count);
  return wanted !== undefined && ids.indexOf(wanted) >= count ? first.with(-1, wanted) : first;
}
