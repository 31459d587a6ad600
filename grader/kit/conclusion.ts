/** Turns what a session has found into its result: shrinks the counterexamples that it shows, and finds their lines. */
import type {
  KeepResult,
  Program,
  LocatedViolation,
  SessionResult,
  SessionStage,
  Tally,
} from '#contract/judge/judge-session.ts';
import { chooseLead } from '#contract/verdict/lead.ts';
import type { Replay } from '#contract/verdict/replay.ts';
import { notStartedId, notStartedSentence } from '#contract/verdict/stages.ts';
import type { RuleResult } from '#contract/verdict/verdict.ts';
import { violationsShown, violationWithoutExecution } from '#contract/verdict/violations.ts';
import type { Steps } from '../check/steps.ts';
import type { Broken } from './counterexample/breaches.ts';
import {
  crashAsFound,
  crashOf,
  type KeptCrash,
  violationIn,
  violationOf,
  located,
  type Shrinking,
  type Told,
} from './counterexample/counterexample.ts';
import { countEarnedStages, withEarnings } from './earned-stages.ts';
import { hiddenByDate, missingBehind } from './missing-facility.ts';
import { type First, firstShown, noSample, sampleOf } from './sample.ts';
import type { Play, Scenario } from './scenario/scenario.ts';
import { type Stage, stageOf } from './stages.ts';
import { Crash, type Subject } from './world/subject.ts';
import { extents } from './world/variables.ts';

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
  /** See `SuiteDefinition`. */
  ceiling: number;
  /** See `Suite.open`. */
  keep?: KeepResult | undefined;
}

/** What the schedules showed. */
export interface Found {
  /** Its rules are worst first. */
  tally: Tally & { rules: RuleResult[]; stages?: SessionStage[] };
  /** By rule, bonuses included. */
  failures: ReadonlyMap<string, Broken>;
  crashed: { play: Play; seed: number; crash: KeptCrash } | undefined;
  first: First | undefined;
}

/** Executions, and events in them, spent on shrinking the counterexample that a verdict opens with. */
const thorough = { triesMax: 1_000, eventsMax: 40_000 };
/**
 * The others get their turn once that mistake is mended. They still need the first tries, which write a schedule's
 * decisions out for replays, and the boldest cuts cost less than storing what they remove.
 */
const brief = { triesMax: 12, eventsMax: 1_000 };

/** A crash or a broken rule comes before any stage that is not started. A replay is never unfinished. */
export function* conclusionOf(options: Concluding, explored: Found): Steps<SessionResult> {
  const found = yield* credited(options, explored);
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

/** Points come before shrinking, and the sandbox hears of each gain, so a limit costs no stage that is already earned. */
function* credited(options: Concluding, found: Found): Steps<Found> {
  const earning = (count: number): Found => ({ ...found, tally: withEarnings(options.stages, found.tally, count) });
  const earned = yield* countEarnedStages(options, found.tally, function* (count) {
    if (options.keep) yield* options.keep(provisionalResult(options, earning(count)));
  });
  return earning(earned);
}

/** The result of a program that has failed, without any further execution. It shows the first breach, unshrunk. */
export function provisionalResult(options: Concluding, found: Found): SessionResult {
  const { failures, crashed } = found;
  const tally = withEarnings(options.stages, found.tally);
  if (crashed) return { kind: 'crashed', ...crashAsFound(crashed, crashed.crash), ...tally };
  const broken = brokenRules(options, found);
  const lead = chooseLead(broken, options.stages);
  const violations = broken
    .filter((rule) => rule === lead || rule.invariant === options.replay?.invariant)
    .map((rule): LocatedViolation => {
      const breaches = failures.get(rule.invariant)!;
      const violation = violationIn(breaches.first, rule.invariant, breaches, rule.bonus);
      return { ...violation, ...rule, ...(rule === lead && { lead: true }) };
    });
  return { ...tally, kind: 'explored', violations, sample: noSample, bonus: [] };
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
  const passing = options.replay ? firstShown(options, first) : sampleOf(options, first);
  const sample = failed ? noSample : yield* passing;
  if (options.replay) return { kind: 'explored' as const, violations, sample, bonus };
  // A shrunk execution may break a rule that no explored one did.
  const rules = tally.rules.map((rule): RuleResult =>
    failed && violations.some(({ cause }) => cause?.invariant === rule.id) ? { ...rule, outcome: 'broken' } : rule,
  );
  return { kind: 'explored' as const, violations, rules, sample, bonus };
}

/** Worst first, and bonuses last. */
function brokenRules({ harms, stages, replay }: Concluding, { tally, failures }: Found) {
  return tally.rules
    .filter(({ id }) => failures.has(id))
    .toSorted((a, b) => Number(a.bonus) - Number(b.bonus))
    .map(({ id, bonus }) => {
      const stage = bonus || replay ? undefined : stages[failures.get(id)!.stage]?.id;
      return { invariant: id, bonus, ...(harms.has(id) && { harm: true as const }), ...(stage && { stage }) };
    });
}

/** The worst broken rules. The lead and every harm are among them, even from far down the list. */
function* shownViolations(options: Concluding, found: Found): Steps<LocatedViolation[]> {
  const { stages, replay, effort = 1 } = options;
  const { failures } = found;
  const broken = brokenRules(options, found);
  const lead = chooseLead(broken, stages);
  const ids = broken.map(({ invariant }) => invariant);
  const worst = firstWith(replay?.invariant, ids, effort * violationsShown);
  const shown = broken.filter((rule) => worst.includes(rule.invariant) || rule.harm || rule === lead);

  // A pass has no lead, but may show a missed bonus.
  const opening = lead ?? shown[0];

  const shrinking = shrinkingOf(options);
  const told: Told[] = [];
  for (const rule of shown) {
    const breaches = failures.get(rule.invariant)!;
    const isFirst = rule === opening;
    const shortest = isFirst ? breaches.shortest : breaches.shortest.slice(0, 1);
    const budget = isFirst ? shrinking : shrinkingOf(options, brief);
    told.push(yield* violationOf(budget, rule.invariant, { ...breaches, shortest }, rule.bonus));
  }
  const violations: LocatedViolation[] = [];
  for (const [index, rule] of shown.entries()) {
    const extent = rule === opening || rule.invariant === replay?.invariant ? extents.full : extents.brief;
    const violation = yield* located(shrinking, told[index]!, extent);
    violations.push({ ...violation, ...rule, ...(rule === lead && { lead: true }) });
  }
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

/** The first `count` ids. If `wanted` comes later, it takes the last place. */
function firstWith(wanted: string | undefined, ids: readonly string[], count: number): string[] {
  const first = ids.slice(0, count);
  return wanted !== undefined && ids.indexOf(wanted) >= count ? first.with(-1, wanted) : first;
}
