/**
 * Scenario: the judge drives processes that all come from one module instance, so clocks in a module-level or static
 * variable get mixed up. A trace from `simulate` need not show that, because `simulate` need not use `Process`.
 */
import type { Rule } from '#grader/kit/scenario/rule.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import { type Log, silent } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { type Move, type Schedule, written } from '../../world/schedule.ts';
import { drawDriven, type Driven } from '../books/clocked.ts';
import { framed } from '../rules/framed.ts';
import { processRules } from '../rules/process.ts';
import { fromData, processCount } from '../schedules/data.ts';
import { directedSchedules } from '../schedules/directed.ts';
import { smallerSchedules } from '../schedules/smaller.ts';
import { asData } from '../schedules/written-out.ts';
import { drive } from './driven-processes.ts';

interface Sharing {
  schedule: Schedule;
  /** The number of processes in an execution that a module has run before it plays the schedule. */
  earlier: number;
}

interface Shared {
  execution: Driven;
  /** Null if the module was fresh. */
  earlier: number | null;
  /** False if the processes break a rule even with a module each. Another scenario reports that. */
  isRightApart: boolean;
}

const ordinary = directedSchedules[0]!;

const ofSharing = (rule: Rule<Driven>): Rule<Shared> => ({
  ...rule,
  reached: ({ execution, isRightApart }) => isRightApart && (rule.reached?.(execution) ?? true),
  check({ execution, earlier, isRightApart }) {
    const reused = earlier === null ? '' : `, which had run an execution with processCount = ${earlier} before`;
    const found = framed(
      `These processes come from one module${reused}. `,
      isRightApart ? rule.check(execution) : null,
      ' With a module each they work, so look for state outside the instance, such as a module-level or static variable.',
    );
    // The mistake is where the state is declared, not in the method that ran.
    return found && { ...found, by: undefined };
  },
});

export const oneModule = scenario<Sharing, Shared>({
  id: 'one-module',
  title: 'Processes that share a module',
  directed: [2, 3, 6].map((earlier) => ({ schedule: ordinary, earlier })),
  share: 0,
  seeded: () => ({ schedule: ordinary, earlier: 2 }),
  play,
  rules: processRules.map(ofSharing),
  *smaller({ schedule, earlier }) {
    for (const smaller of smallerSchedules(schedule)) yield { schedule: smaller, earlier };
  },
  asData: ({ schedule, earlier }) => [{ kind: 'one-module', earlier }, ...asData(schedule)],
  fromData([head, ...entries]) {
    if (head?.kind !== 'one-module') return null;
    const schedule = fromData(entries) ?? head.refuse('the number of processes must follow');
    return { schedule, earlier: head.integer('earlier', processCount) };
  },
  trace: ({ execution }) => drawDriven(execution),
});

/** Shares more at each step, and stops at the first that breaks a rule, so that the sentence names the least cause. */
function play({ schedule, earlier }: Sharing, subject: Subject, log: Log): Shared {
  const apart = drive(schedule, subject, silent);
  if (isBroken(apart)) return { execution: apart, earlier: null, isRightApart: false };
  const together = drive(schedule, withOneModule(subject), log);
  if (isBroken(together)) return { execution: together, earlier: null, isRightApart: true };
  const used = withOneModule(subject);
  drive(oneEventEach(earlier), used, silent);
  return { execution: drive(schedule, used, log), earlier, isRightApart: true };
}

const isBroken = (execution: Driven): boolean => processRules.some((rule) => rule.check(execution));

function withOneModule(subject: Subject): Subject {
  const module = subject.load();
  return { ...subject, load: () => module };
}

function oneEventEach(processes: number): Schedule {
  const moves = Array.from({ length: processes }, (_, process): Move => ({ kind: 'local', at: process, process }));
  return written(processes, moves);
}
