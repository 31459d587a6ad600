/** How demo learners get stuck, one way per reason in content/trouble/stuck.ts, and what others are working on now. */
import { addCodeAttempt, type AttemptPlan } from './attempt.ts';
import { minuteMs } from './calendar.ts';
import type { Learner, Step } from './learner.ts';
import type { Approach, Program } from './programs.ts';
import { inOrder, limitMsOf, someMistakes } from './solving.ts';

const raft = 'raft-election';
const payments = 'idempotent-payments';

const rulesOf = ({ verdict }: Program): string[] =>
  verdict.kind === 'failed' ? verdict.violations.filter(({ bonus }) => !bonus).map(({ invariant }) => invariant) : [];

/** The mistakes that break the most commonly broken rule. */
function alike({ mistakes }: Approach): Program[] {
  const breaking = (rule: string): Program[] => mistakes.filter((program) => rulesOf(program).includes(rule));
  return mistakes
    .flatMap(rulesOf)
    .map(breaking)
    .reduce((most, some) => (some.length > most.length ? some : most));
}

/** Mistakes that each break a different rule. */
const unlike = ({ mistakes }: Approach): Program[] =>
  mistakes.reduce<Program[]>((chosen, program) => {
    const taken = chosen.flatMap(rulesOf);
    return rulesOf(program).some((rule) => taken.includes(rule)) ? chosen : [...chosen, program];
  }, []);

const repeated = (programs: readonly Program[], count: number): Program[] =>
  Array.from({ length: count }, (_, index) => programs[index % programs.length]!);

/** Submits these in practice, and stops. */
const fail =
  (kata: string, programsOf: (approach: Approach, learner: Learner) => readonly Program[]): Step =>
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
  ): Step =>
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
