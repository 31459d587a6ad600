/** How demo learners get stuck, one way per reason in content/trouble/stuck.ts, and what others are working on now. */
import { minuteMs } from '#contract/time-units.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import type { Program } from '#domain/work/demo/write-term.ts';
import { addCodeAttempt, type AttemptPlan } from './attempt.ts';
import type { Learner, DemoStep } from './learner.ts';
import type { Approach } from './programs.ts';
import { inOrder, limitMsOf, someMistakes, stagesHeldBy } from './solving.ts';

const raft = 'raft-election';
const payments = 'idempotent-payments';

const ruleShownBy = ({ verdict }: Program): string | undefined => leadOf(verdict)?.invariant;

const largest = (groups: readonly Program[][]): Program[] =>
  groups.reduce((most, some) => (some.length > most.length ? some : most));

/** A learner whose stages rise is not stuck, so a stuck one's mistakes all come from one of these groups. */
const byStage = ({ mistakes }: Approach): Program[][] => [...Map.groupBy(mistakes, stagesHeldBy).values()];

const byRule = (programs: readonly Program[]): Program[][] => [...Map.groupBy(programs, ruleShownBy).values()];

/** Mistakes whose verdicts open with one rule. */
const alike = (approach: Approach): Program[] => largest(byStage(approach).flatMap(byRule));

/** Mistakes whose verdicts each open with a different rule. */
const unlike = (approach: Approach): Program[] =>
  largest(byStage(approach).map((programs) => byRule(programs).map(([first]) => first!)));

const repeated = (programs: readonly Program[], count: number): Program[] =>
  Array.from({ length: count }, (_, index) => programs[index % programs.length]!);

/** Submits these in practice, and stops. */
const fail =
  (kata: string, programsOf: (approach: Approach, learner: Learner) => readonly Program[]): DemoStep =>
  (learner, startedAt) => {
    const usedMs = 1.1 * limitMsOf(kata);
    addCodeAttempt(learner, {
      kata,
      mode: 'practice',
      startedAt,
      tries: inOrder(programsOf(learner.approachTo(kata), learner), usedMs),
      end: { as: 'handed_in', afterMs: usedMs + 2 * minuteMs },
    });
  };

export const breaksOneRule = fail(raft, (approach) => repeated(alike(approach), 6));
export const breaksManyRules = fail(raft, (approach) => repeated(unlike(approach), 9));
export const submitsUnfinished = fail(raft, ({ unfinished }) => repeated([unfinished], 5));
export const failsTwice = fail(payments, (approach, { random }) => someMistakes(random, approach, 2));

/** An open attempt that began the given time ago. */
const working =
  (
    minutesAgo: number,
    plan: (approach: Approach) => Omit<AttemptPlan, 'mode' | 'startedAt' | 'end'>,
    kata: string,
  ): DemoStep =>
  (learner) => {
    const startedAt = new Date(learner.now.getTime() - minutesAgo * minuteMs);
    addCodeAttempt(learner, { mode: 'timed', startedAt, end: null, ...plan(learner.approachTo(kata)) });
  };

const tried = (program: Program, minutes: number) => ({ program, afterMs: minutes * minuteMs });

/** Less than four minutes are left. */
export const runsOutOfTime = working(
  56.5,
  ({ mistakes, solution }) => ({
    kata: raft,
    tries: [tried(mistakes[0]!, 31), tried(mistakes[2]!, 48)],
    typing: tried(solution, 56),
  }),
  raft,
);

export const isSilentAfterFailure = working(
  34,
  ({ mistakes }) => ({ kata: raft, tries: [tried(mistakes[1]!, 14), tried(mistakes[4]!, 19)] }),
  raft,
);

export const writesPayments = working(
  11,
  ({ solution }) => ({ kata: payments, tries: [], typing: tried(solution, 10.7) }),
  payments,
);

/** With extra time. */
export const writesElection = working(
  48,
  ({ mistakes, solution }) => ({
    kata: raft,
    tries: [tried(mistakes[3]!, 36)],
    typing: tried(solution, 47.5),
    granted: { minutes: 15, afterMs: 40 * minuteMs },
  }),
  raft,
);
