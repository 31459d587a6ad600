/** The costs of requests in words, and what follows from them. */
import { type Costs, type RequestKind, requestKinds } from '../costs.ts';
import { siteOf } from '../cpu-time.ts';
import type { Flushes } from '../flushes.ts';
import type { LoadFigures } from '../measure-load.ts';
import { coresPerMachine, mostBusy, type Sizing } from '../sizing.ts';
import { examTargetsMs, flushesPerSaveTarget } from '../targets.ts';
import { fixed, ratioRow, row } from './table.ts';

const requestNames: Record<RequestKind, string> = {
  save: 'save, with its echo',
  page: 'page',
  'first-visit': 'first visit, until the editor',
  'exam-start': 'password, until exam’s editor',
  run: 'server run, until its report',
  submission: 'submission, with what follows',
};

const ratioNames = {
  save: 'save, in the site',
  page: 'page, in the site',
  'first-visit': 'first visit, in the site',
  'exam-start': 'exam’s start, in the site',
  run: 'run, outside the sandbox',
  submission: 'submission, the same',
  job: 'mean job, the same',
} as const;

export const costSections = ({ costs, flushes, against, sizing }: LoadFigures): string[][] => [
  costs ? costLines('CPU ms per request', costs) : [],
  against ? costLines(`the same at ${against.commit}`, against.costs) : [],
  against ? ratioLines(against) : [],
  flushes ? flushLines(flushes, against) : [],
  sizing ? sizingLines(sizing) : [],
];

function flushLines(own: Flushes, against: LoadFigures['against']): string[] {
  const cells = ({ saves, savesPerSecond, flushes, perSave }: Flushes) => [
    saves,
    savesPerSecond,
    flushes,
    fixed(perSave, 2),
  ];
  return [
    row(`disk flushes, ${own.connections} connections`, 'saves', 'a second', 'flushes', 'per save', 'target'),
    row('here', ...cells(own), fixed(flushesPerSaveTarget, 2)),
    ...(against ? [row(`at ${against.commit}`, ...cells(against.flushes))] : []),
  ];
}

const costLines = (title: string, costs: Costs): string[] => [
  row(title, 'count', 'site', 'front', 'pages', 'database', 'worker', 'sandbox', 'kB'),
  ...requestKinds.flatMap((kind) => {
    if (!costs[kind]) return [];
    const { count, cpuMs, receivedBytes } = costs[kind];
    const cells = [siteOf(cpuMs), cpuMs.front, cpuMs.pages, cpuMs.postgres, cpuMs.worker, cpuMs.sandbox];
    return row(requestNames[kind], count, ...[...cells, receivedBytes / 1000].map((value) => fixed(value, 1)));
  }),
];

const ratioLines = ({ commit, ratios }: NonNullable<LoadFigures['against']>): string[] => [
  row('CPU ms', 'here', commit, 'ratio'),
  ...Object.entries(ratios).map(([name, compared]) => ratioRow(ratioNames[name as keyof typeof ratios], compared)),
];

/** In Markdown, for the manual. */
const sizingLines = (sizing: readonly Sizing[]): string[] => [
  `Computed from these costs, with cores at most ${Math.round(mostBusy * 100)} % busy and up to ${coresPerMachine} per machine.`,
  `An exam starts within a minute, and has its last verdict ${examTargetsMs.lastVerdict / 1000} s after the deadline.`,
  '',
  '| Learners | Habits | Busy cores | Cores | Machines | Page processes | Slots | Memory |',
  '|--:|---|--:|--:|--:|--:|--:|--:|',
  ...sizing.map(({ learners, habits, busyCores, cores, machines, pageProcesses, slots, memoryGb }) => {
    const cells = [fixed(learners, 0), habits, fixed(busyCores, 1), cores, machines, pageProcesses, slots];
    return `| ${cells.join(' | ')} | ${memoryGb} GB |`;
  }),
];
