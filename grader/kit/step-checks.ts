/**
 * A lesson splits a stage into steps. The last passes with the stage, and each earlier one has a check: a few schedules
 * that need nothing of the later steps. Checks are played once the verdict is settled, and only in the first stage that
 * did not hold, so they change no outcome and no trace hash. If the stage before that has a `lastCheck`, it comes first.
 */
import type { CheckedSteps, LocatedShortfall, LocatedSteps, SessionResult } from '#contract/judge/judge-session.ts';
import type { Steps } from '../check/steps.ts';
import type { Concluding } from './conclusion.ts';
import { type Broken, noteBreach } from './counterexample/breaches.ts';
import { crashOf, keptCrash, located, type Shrinking, violationOf } from './counterexample/counterexample.ts';
import { playOnce } from './scenario/playing.ts';
import type { Outcome, Play } from './scenario/scenario.ts';
import { type Scheduled, schedulesOf } from './scenario/schedules.ts';
import { stageOf, type StepCheck } from './stages.ts';
import { Overrun, tallyLog } from './world/log.ts';
import { unstartedOf } from './world/started.ts';

/** A check's schedules are small to begin with. */
const budget = { triesMax: 120, eventsMax: 3_000 };

/** `rule` is undefined if the program threw. */
interface Failure extends Scheduled {
  outcome: Outcome;
  rule: string | undefined;
  admits?: StepCheck['admits'];
}

/**
 * Plays the check at which `before` stands. Without that, it plays nothing, and says where the checks begin. There are no
 * `steps` if the kata has none, or the result no stages.
 */
export function* checkNextStep(
  options: Concluding,
  result: SessionResult,
  before: LocatedSteps | undefined,
): Steps<CheckedSteps> {
  const { stages, replay } = options;
  if (replay || !result.stages || stages.every(({ checks }) => checks === undefined)) return { finished: true };
  const perStage = stages.map(({ checks = [] }) => checks.length + 1);
  const openIndex = result.stages.findIndex(({ outcome }) => outcome !== 'held');
  const open = stages[openIndex];
  if (!open) return { steps: { perStage }, finished: true };
  const { id: stage, title, checks = [] } = open;
  const at = (held: number): CheckedSteps => ({
    steps: { perStage, within: { stage, held } },
    finished: held === checks.length,
  });
  const previous = stages[openIndex - 1];
  if (previous?.lastCheck && before?.within?.stage !== stage) {
    const within = { stage: previous.id, held: perStage[openIndex - 1]! - 1 };
    if (!before?.within) return { steps: { perStage, within }, finished: false };
    const failure = yield* firstFailure(options, previous.lastCheck);
    const shortfall = failure && (yield* shortfallOf(options, failure, previous.id));
    return shortfall ? { steps: { perStage, within: { ...within, shortfall } }, finished: true } : at(0);
  }
  if (!before?.within) return at(0);
  const { held } = before.within;
  const check = checks[held]!;
  const unstarted = yield* unstartedOf([{ id: stage, title, started: check.started }], options);
  if (unstarted.size > 0) return { steps: before, finished: true };
  const failure = yield* firstFailure(options, check);
  if (!failure) return at(held + 1);
  // The verdict's own error says more, because it comes with advice.
  const hasThrown = result.kind === 'crashed' && !result.unfinished;
  const shortfall = hasThrown ? undefined : yield* shortfallOf(options, failure, stage);
  return { steps: { perStage, within: { stage, held, ...(shortfall && { shortfall }) } }, finished: true };
}

function* firstFailure(options: Concluding, { plays, origin, rules, admits }: StepCheck): Steps<Failure | undefined> {
  const originsSeed = origin && seedOf(options, origin);
  for (const [index, play] of plays().entries()) {
    const seed = originsSeed ?? (options.seed + index) >>> 0;
    const outcome = yield* playOnce(options, play, seed, tallyLog(options.subject.meter));
    if (outcome.kind === 'crashed') return { play, seed, outcome, rule: undefined };
    const rule = rules.find((id) => outcome.findings.has(id));
    if (rule !== undefined) return { play, seed, outcome, rule, admits };
  }
  return undefined;
}

function seedOf({ scenarios, seed }: Concluding, directed: Play): number {
  const index = scenarios.flatMap((scenario) => scenario.directed).indexOf(directed);
  return schedulesOf(scenarios, seed)(index)!.seed;
}

function* shortfallOf(
  { program, subject, stages, harms, effort = 1 }: Concluding,
  { play, seed, outcome, rule, admits }: Failure,
  stage: string,
): Steps<LocatedShortfall | undefined> {
  const shrinking: Shrinking = {
    program,
    subject,
    triesMax: budget.triesMax * effort,
    eventsMax: budget.eventsMax * effort,
    stageOf: (smaller) => stageOf(stages, smaller),
  };
  if (outcome.kind === 'crashed') {
    if (outcome.crash instanceof Overrun) return undefined;
    return { kind: 'crash', ...(yield* crashOf(shrinking, play, seed, keptCrash(outcome.crash))) };
  }
  if (admits) shrinking.admits = (smaller) => admits(smaller, outcome.observed);
  const id = rule!;
  const finding = outcome.findings.get(id)!;
  const events = outcome.told(finding)?.length ?? outcome.trace().events.length;
  const breach = { play, seed, finding, observed: outcome.kept(), events, stage: stageOf(stages, play) };
  const broken = new Map<string, Broken>();
  noteBreach(broken, id, breach, outcome, 1);
  const violation = yield* located(shrinking, yield* violationOf(shrinking, id, broken.get(id)!, false));
  return { kind: 'violation', violation: { ...violation, stage, ...(harms.has(id) && { harm: true }) } };
}
