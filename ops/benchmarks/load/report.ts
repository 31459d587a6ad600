/** The figures in words. */
import { type Costs, type RequestKind, requestKinds } from './costs.ts';
import { type CpuTime, parts, siteOf } from './cpu-time.ts';
import type { Kill, Victim } from './kills.ts';
import type { LessonFigures } from './lesson.ts';
import type { LoadFigures } from './measure-load.ts';
import { shareOfServerRuns } from './people/habits.ts';
import { type WaitKind, waitKinds } from './people/ledger.ts';
import type { Faults } from './people/tally.ts';
import { coresPerMachine, mostBusy, type Sizing } from './sizing.ts';

const waitNames: Record<WaitKind, string> = {
  page: 'page',
  save: 'draft save',
  'hand-in': 'run or submission accepted',
  run: 'server run, until its report',
  verdict: 'submission, until its verdict',
  'first-visit': 'first page, with its files',
  editor: 'arrival, until the editor',
  cohort: 'instructor’s cohort page',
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

const requestNames: Record<RequestKind, string> = {
  save: 'save, with its echo',
  page: 'page',
  'first-visit': 'first visit, until the editor',
  run: 'server run, until its report',
  submission: 'submission, with what follows',
};

const victimNames: Record<Victim, string> = { postgres: 'PostgreSQL', worker: 'the worker', site: 'the site' };

const ratioNames = {
  save: 'save, in the site',
  run: 'run, outside the sandbox',
  submission: 'submission, the same',
  job: 'mean job, the same',
} as const;

const row = (name: string, ...cells: (string | number)[]): string =>
  name.padEnd(30) + cells.map((cell) => cell.toLocaleString('en-GB').padStart(9)).join('');

const fixed = (value: number, digits: number): string =>
  value.toLocaleString('en-GB', { minimumFractionDigits: digits, maximumFractionDigits: digits });

export function report(figures: LoadFigures): string {
  const { learners, seconds, seed, habits, machine, costs, sizing, against } = figures;
  const lesson = figures.waits && (figures as LessonFigures);
  const who = `${learners} ${learners === 1 ? 'learner' : 'learners'} for ${seconds} s, seed ${seed}, ${habits} habits`;
  const noFiles = 'Chromium was not found, so nobody fetched scripts, styles or fonts. Install it for full figures.';
  const runs = `Browsers play the runs. We assume that ${100 * shareOfServerRuns} % still reach the server, such as replays and syntax errors.`;
  const sections = [
    [
      ...(lesson ? [who] : []),
      machine,
      ...(lesson || sizing ? [runs] : []),
      ...(figures.fetchesFiles ? [] : [noFiles]),
    ],
    lesson && waitLines(lesson),
    lesson && tallyLines(lesson),
    lesson?.cpuMs && cpuLines(lesson.cpuMs, seconds),
    costs && costLines('CPU ms per request', costs),
    against && costLines(`the same at ${against.commit}`, against.costs),
    against && ratioLines(against),
    sizing && sizingLines(sizing),
  ];
  return sections.flatMap((lines) => (lines ? [lines.join('\n')] : [])).join('\n\n');
}

const waitLines = ({ waits }: LessonFigures): string[] => [
  row('wait', 'count', 'p50 ms', 'p95 ms', 'p99 ms'),
  ...waitKinds.map((kind) => {
    const spread = waits[kind];
    return spread ? row(waitNames[kind], spread.count, spread.p50, spread.p95, spread.p99) : row(waitNames[kind], 0);
  }),
];

function tallyLines({ acknowledged, pace, receivedBytes, kills, begunAgain, faults, errors }: LessonFigures): string[] {
  const failed = Object.entries(errors);
  const pauses = pace ? `  median ${fixed(pace.p50 / 1000, 1)} s, p95 ${fixed(pace.p95 / 1000, 1)} s` : '';
  return [
    row('drafts saved', acknowledged.drafts),
    row('  then asked to pause', pace?.count ?? 0) + pauses,
    row('runs and submissions accepted', acknowledged.jobs),
    row('MB fetched, without streams', Math.round(receivedBytes / 1e6)),
    ...kills.map(killLine),
    ...(kills.length > 0 ? [row('jobs begun again after a kill', begunAgain)] : []),
    ...Object.entries(faultNames).map(([fault, name]) => row(name, faults[fault as keyof Faults])),
    row(
      'requests failed',
      failed.reduce((sum, [, count]) => sum + count, 0),
    ),
    ...failed.map(([line, count]) => `  ${count} × ${line}`),
  ];
}

const killLine = ({ victim, atSeconds, backAfterSeconds }: Kill): string =>
  `killed ${victimNames[victim]} at ${atSeconds} s; ${backAfterSeconds === null ? 'it did not come back' : `back after ${backAfterSeconds} s`}`;

function cpuLines(time: CpuTime, seconds: number): string[] {
  const lines: [string, number][] = [
    ['site', siteOf(time)],
    ['  front', time.front],
    ['  page processes', time.pages],
    ['PostgreSQL', time.postgres],
    ['worker', time.worker],
    ['sandbox, checkers and parsers', time.sandbox],
    ['generator', time.generator],
    ['all', parts.reduce((sum, part) => sum + time[part], 0)],
  ];
  return [
    row('CPU time in the lesson', 's', 'cores'),
    ...lines.map(([name, ms]) => row(name, fixed(ms / 1000, 1), fixed(ms / 1000 / seconds, 2))),
  ];
}

const costLines = (title: string, costs: Costs): string[] => [
  row(title, 'count', 'site', 'front', 'pages', 'database', 'worker', 'sandbox', 'kB'),
  ...requestKinds.map((kind) => {
    const { count, cpuMs, receivedBytes } = costs[kind];
    const cells = [siteOf(cpuMs), cpuMs.front, cpuMs.pages, cpuMs.postgres, cpuMs.worker, cpuMs.sandbox];
    return row(requestNames[kind], count, ...[...cells, receivedBytes / 1000].map((value) => fixed(value, 1)));
  }),
];

const ratioLines = ({ commit, ratios }: NonNullable<LoadFigures['against']>): string[] => [
  row('CPU ms', 'here', commit, 'ratio'),
  ...Object.entries(ratios).map(([name, { ownMs, otherMs, ratio }]) =>
    row(ratioNames[name as keyof typeof ratios], fixed(ownMs, 1), fixed(otherMs, 1), fixed(ratio, 2)),
  ),
];

/** In Markdown, for the manual. */
const sizingLines = (sizing: readonly Sizing[]): string[] => [
  `Computed from these costs, with cores at most ${Math.round(mostBusy * 100)} % busy and up to ${coresPerMachine} per machine:`,
  '',
  '| Learners | Habits | Busy cores | Cores | Machines | Page processes | Slots | Memory |',
  '|--:|---|--:|--:|--:|--:|--:|--:|',
  ...sizing.map(({ learners, habits, busyCores, cores, machines, pageProcesses, slots, memoryGb }) => {
    const cells = [fixed(learners, 0), habits, fixed(busyCores, 1), cores, machines, pageProcesses, slots];
    return `| ${cells.join(' | ')} | ${memoryGb} GB |`;
  }),
];
