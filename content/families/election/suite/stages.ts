/** The order in which one builds a candidate. */
import type { ScenarioOf } from '#grader/kit/scenario/scenario.ts';
import type { Stage, StepCheck } from '#grader/kit/stages.ts';
import type { Fault, Schedule, Trouble } from '../world/schedule.ts';
import type { ElectionRule } from './rules/rule.ts';
import type { ElectionCheck, ElectionChecks } from './step-checks.ts';

const handOver = 'hand-over';

/** More faults on nodes than this are an ordeal, which tests what a node remembers of its faults. */
const nodeFaultsMax = 3;

const isDeparture = ({ kind }: Pick<Fault, 'kind'>): boolean => kind === 'stop' || kind === 'crash';
const onlyTimesADeparture = ({ kind, fault }: Trouble): boolean => kind === 'usual' && (!fault || isDeparture(fault));

type Scenarios = readonly ScenarioOf<Schedule>[];

/** `onDepartures` has the ids of the variant's own rules that can wait for the third stage. */
export function stagesOf(
  scenarios: Scenarios,
  onDepartures: readonly string[],
  checks: ElectionChecks,
): Stage<Schedule>[] {
  const bound = ({ schedules, ...check }: ElectionCheck): StepCheck => ({
    ...check,
    // All scenarios play and judge alike.
    plays: () => schedules.map((schedule) => scenarios[0]!.playOf(schedule)),
  });
  return ladderOf(scenarios, onDepartures).map((stage) => {
    const id = stage.id as Exclude<keyof ElectionChecks, 'last'>;
    const last = checks.last?.[id];
    return { ...stage, checks: (checks[id] ?? []).map(bound), lastCheck: last && bound(last) };
  });
}

const ladderOf = (scenarios: Scenarios, onDepartures: readonly string[]): Stage<Schedule>[] => [
  { id: 'leader', title: 'One leader', scenarios },
  {
    id: handOver,
    title: 'The leader hands over',
    scenarios,
    brings: ({ faults }) => faults.some(({ kind }) => kind === 'stop'),
  },
  {
    id: 'departures',
    title: 'Any node stops or crashes',
    scenarios,
    rules: onDepartures,
    brings: ({ faults, troubles }) =>
      troubles.length > 0 ||
      faults.some((one) => one.kind === 'crash' || (one.kind === 'stop' && one.who !== 'leader')),
  },
  {
    id: 'outages',
    title: 'Pauses and cuts',
    scenarios,
    brings: ({ faults }) => faults.some(({ kind }) => kind === 'pause' || kind === 'cut'),
  },
  {
    id: 'anything',
    title: 'Any fault at any call',
    scenarios,
    // All seeded schedules are here, so that the seed cannot decide an earlier stage.
    brings: ({ faults, troubles, overtaking }, scenario) =>
      scenario === 'seeded' ||
      overtaking !== undefined ||
      !troubles.every(onlyTimesADeparture) ||
      faults.some(({ kind }) => kind === 'rush') ||
      faults.filter((fault) => 'who' in fault).length > nodeFaultsMax,
  },
];

/** Even a calm election ends by stopping each leader. What breaks from then on does not cost the first stage. */
export const staged = (rule: ElectionRule): ElectionRule => ({
  ...rule,
  check(books) {
    const found = rule.check(books);
    if (!found) return null;
    const { at } = books.election.events[Math.max(...found.causes)]!;
    return books.runs.some(({ stopping }) => stopping && stopping.at <= at) ? { ...found, stage: handOver } : found;
  },
});
