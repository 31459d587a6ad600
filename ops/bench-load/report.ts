/** The figures in words. */
import { type WaitKind, waitKinds } from './ledger.ts';
import type { LoadFigures } from './measure-load.ts';
import type { Faults } from './tally.ts';

const waitNames: Record<WaitKind, string> = {
  page: 'page',
  save: 'draft save',
  'hand-in': 'run or submission accepted',
  run: 'run, until its report',
  verdict: 'submission, until its verdict',
};

const faultNames: Record<keyof Faults, string> = {
  draftsLost: 'drafts lost',
  jobsLost: 'runs and submissions lost',
  storedTwice: 'stored twice',
  judgedTwice: 'judged twice',
  neverJudged: 'never judged',
  internalErrors: 'internal errors',
  solutionsFailed: 'correct solutions failed',
};

const row = (name: string, ...cells: (string | number)[]): string =>
  name.padEnd(30) + cells.map((cell) => cell.toLocaleString('en-GB').padStart(9)).join('');

export function report({ learners, seconds, seed, machine, waits, acknowledged, faults, errors }: LoadFigures): string {
  const waitRow = (kind: WaitKind): string => {
    const spread = waits[kind];
    return spread ? row(waitNames[kind], spread.count, spread.p50, spread.p95, spread.p99) : row(waitNames[kind], 0);
  };
  const failed = Object.entries(errors);
  return [
    `${learners} ${learners === 1 ? 'learner' : 'learners'} for ${seconds} s, seed ${seed}`,
    machine,
    '',
    row('wait', 'count', 'p50 ms', 'p95 ms', 'p99 ms'),
    ...waitKinds.map(waitRow),
    '',
    row('drafts saved', acknowledged.drafts),
    row('runs and submissions accepted', acknowledged.jobs),
    ...Object.entries(faultNames).map(([fault, name]) => row(name, faults[fault as keyof Faults])),
    row(
      'requests failed',
      failed.reduce((sum, [, count]) => sum + count, 0),
    ),
    ...failed.map(([line, count]) => `  ${count} × ${line}`),
  ].join('\n');
}
