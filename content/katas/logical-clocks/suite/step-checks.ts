/** The checks of steps.md. Each plays only the kinds of event that a learner has been told about. */
import type { Scenario } from '#grader/kit/scenario/scenario.ts';
import type { StepCheck } from '#grader/kit/stages.ts';
import type { Claim, Schedule } from '../world/schedule.ts';
import { isSimulated, unwrittenMethods, verifyStage } from '../world/stages.ts';
import { verification } from './play/asked-traces.ts';
import { drivenProcesses } from './play/driven-processes.ts';
import { simulatedRuns } from './play/simulated-runs.ts';
import { diagram } from './schedules/diagram.ts';

const rulesOf = ({ rules }: Scenario): string[] => rules.map(({ id }) => id);

const ofMethod = (method: string, ...schedules: Schedule[]): StepCheck => ({
  started: (subject) => !unwrittenMethods(subject).includes(method),
  plays: () => schedules.map((schedule) => drivenProcesses.playOf(schedule)),
  origin: drivenProcesses.directed[0],
  rules: rulesOf(drivenProcesses),
});

export const processChecks = [
  ofMethod('localEvent', diagram('o o o'), diagram('o . . .', '. o . o', '. . o .')),
  // No message arrives.
  ofMethod('send', diagram('o a o b . . | . . c', '. . . . . . | a . .', '. . . . c o | . b .')),
];

const ofRuns = (processes: number, ticks: number, seeds: readonly number[]): StepCheck => ({
  started: (subject) => seeds.every((seed) => isSimulated(subject, processes, ticks, seed)),
  plays: () => seeds.map((seed) => simulatedRuns.playOf({ processes, ticks, seed, draws: 'seeded', between: null })),
  rules: rulesOf(simulatedRuns),
});

/** A lone process has only local events, and on a first tick there is nothing to receive. */
export const simulateChecks = [ofRuns(1, 3, [1]), ofRuns(3, 1, [1, 2, 3, 4, 5, 6, 7, 8])];

/** Without messages, only the events of one process are ordered. */
const apart = diagram('o . o . o', '. o . o .');
const lies: Claim[][] = [
  [],
  [{ at: 2, lamport: 1 }],
  [{ at: 2, vector: [1, 0] }],
  [{ at: 0, vector: [1, 1] }],
  [{ at: 0, lamport: 9 }],
];

export const verifyChecks: StepCheck[] = [
  {
    started: (subject) => verifyStage.started!(subject),
    plays: () => lies.map((claims) => verification.playOf({ ...apart, claims })),
    origin: verification.directed[0],
    rules: rulesOf(verification),
  },
];
