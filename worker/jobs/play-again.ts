/** Plays a stored counterexample on new code. The judge answers with a verdict, which must never leave here as one. */
import type { RunRequest } from '#contract/judge/request.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { withoutMistake } from '#contract/verdict/named-mistakes.ts';
import { CannotReplay, type Replay, type ReplayOrder } from '#contract/verdict/replay.ts';
import type { ReplayFinding, RunOutcome } from '#contract/verdict/run-report.ts';
import { rulesOf, type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import type { Judge } from '#grader/judge.ts';

/** The order's part replaces the request's, because the schedule belongs to the suite that found it. */
export async function playAgain(
  judge: Pick<Judge, 'grade'>,
  request: RunRequest,
  { seed, part, replay }: ReplayOrder,
): Promise<RunOutcome> {
  try {
    return outcomeOf(await judge.grade({ ...request, seed, part, replay }), replay);
  } catch (error) {
    if (error instanceof CannotReplay) return { kind: 'unplayable', kata: request.kata };
    throw error;
  }
}

type Played = Extract<Verdict, { kind: 'passed' | 'failed' | 'crashed' }>;

function outcomeOf(verdict: Verdict, replay: Replay): RunOutcome {
  if (verdict.kind === 'exhausted' || verdict.kind === 'rejected' || verdict.kind === 'internal-error')
    return { ...verdict, console: '' };
  const { kata, elapsedMs } = verdict;
  const id = replay.invariant;
  // Code that throws as it loads gets no list of rules.
  const unlisted = id === undefined ? undefined : ({ id, title: id, bonus: false, outcome: 'not-reached' } as const);
  const rule = rulesOf(verdict)?.find((listed) => listed.id === id) ?? unlisted;
  return { kind: 'replayed', kata, elapsedMs, rule, found: findingOf(verdict, replay) };
}

function findingOf(verdict: Played, { invariant, schedule }: Replay): ReplayFinding {
  if (verdict.kind === 'crashed') {
    const { kind, error, line, counterexample } = verdict;
    return { kind, error, line, counterexample };
  }
  const violation = violationsOf(verdict).find((one) => one.invariant === invariant) ?? leadOf(verdict);
  if (violation === undefined)
    return { kind: 'nothing', trace: verdict.kind === 'passed' && schedule.length > 0 ? verdict.sample : undefined };
  const title = verdict.rules?.find(({ id }) => id === violation.invariant)?.title ?? violation.invariant;
  // Whether a learner may be told a mistake is decided when a submission's verdict is stored.
  return { kind: 'broken', title, violation: withoutMistake(violation) };
}
