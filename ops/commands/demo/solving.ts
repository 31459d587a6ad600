/** How a kata goes: some tries that fail, then one that passes; sometimes the time runs out first. */
import { findKata } from '#content/catalogue.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import type { Program } from '#domain/work/demo/write-term.ts';
import type { Random } from '#grader/sim/random.ts';
import { addCodeAttempt, type Try } from './attempt.ts';
import type { Learner, DemoStep } from './learner.ts';
import type { Approach } from './programs.ts';
import { paymentArguments } from './texts.ts';
import { submitText } from './writing.ts';

const payments = 'idempotent-payments';

export const limitMsOf = (kata: string): number => findKata(kata)!.limitMinutes * minuteMs;

/** The first try comes after about half the time, and the others follow faster. */
export const inOrder = (programs: readonly Program[], usedMs: number): Try[] =>
  programs.map((program, index) => ({
    program,
    afterMs: usedMs * (programs.length === 1 ? 1 : 0.45 + (0.55 * index) / (programs.length - 1)),
  }));

export const stagesHeldBy = ({ verdict }: Program): number =>
  stagesOf(verdict).filter(({ outcome }) => outcome === 'held').length;

/** Common mistakes come more often, and those of earlier stages first. */
export const someMistakes = (random: Random, { mistakes }: Approach, count: number): Program[] =>
  Array.from({ length: count }, () => mistakes[Math.floor(random.fraction() ** 1.7 * mistakes.length)]!).sort(
    (one, other) => stagesHeldBy(one) - stagesHeldBy(other),
  );

/** Solves a kata after `fails` tries or so. */
export const solve =
  (kata: string, mode: Mode, fails: number): DemoStep =>
  (learner, startedAt) => {
    const { random } = learner;
    const failed = Math.round(fails * learner.tries * 2 * random.fraction());
    const again = mode !== 'practice' && failed > 1 && random.chance(0.25);
    pass(learner, { kata, mode, failed }, again ? runOut(learner, { kata, mode, failed }, startedAt) : startedAt);
  };

interface Solving {
  kata: string;
  mode: Mode;
  failed: number;
}

/** Returns the time at which they start again. */
function runOut(learner: Learner, { kata, mode, failed }: Solving, startedAt: Date): Date {
  const approach = learner.approachTo(kata);
  const { endedAt } = addCodeAttempt(learner, {
    kata,
    mode,
    startedAt,
    tries: inOrder(someMistakes(learner.random, approach, failed), 0.85 * limitMsOf(kata)),
    end: { as: 'expired', program: approach.unfinished },
  });
  return new Date(endedAt!.getTime() + 8 * minuteMs);
}

function pass(learner: Learner, { kata, mode, failed }: Solving, startedAt: Date): void {
  const { random } = learner;
  const approach = learner.approachTo(kata);
  const limitMs = limitMsOf(kata);
  const granted =
    mode === 'timed' && random.chance(0.08)
      ? { minutes: 10, afterMs: limitMs * (0.7 + 0.2 * random.fraction()) }
      : undefined;
  const usedMs = granted ? limitMs + random.between(1, 9) * minuteMs : limitMs * (0.35 + 0.6 * random.fraction());
  const argues = kata === payments && mode === 'timed';
  const { id, endedAt } = addCodeAttempt(learner, {
    kata,
    mode,
    startedAt,
    tries: inOrder([...someMistakes(random, approach, failed), approach.solution], usedMs),
    end: { as: 'handed_in', afterMs: usedMs + random.between(5, 40) * 1000 },
    granted,
    pasted: learner.pastes && kata === 'raft-election' && mode === 'timed',
    prose: argues ? JSON.stringify(paymentArguments.good[0]) : undefined,
  });
  if (argues)
    submitText(learner, { kind: 'argument', kata, incident: null, attemptId: id }, paymentArguments, endedAt!);
}
