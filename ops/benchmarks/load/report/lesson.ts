/** A lesson's figures in words. */
import type { Phase, Span } from '../phases.ts';
import type { LoadFigures } from '../measure-load.ts';
import { parts, siteOf } from '../cpu-time.ts';
import type { Kill, Victim } from '../kills.ts';
import type { LessonFigures } from '../lesson.ts';
import { type WaitKind, waitKinds } from '../people/ledger.ts';
import { examTargetsMs, lessonTargetsMs } from '../targets.ts';
import { fixed, ratioRow, row } from './table.ts';

type Fault = keyof LessonFigures['faults'];

const waitNames: Record<WaitKind, string> = {
  page: 'page',
  save: 'draft save',
  'hand-in': 'run or submission accepted',
  run: 'server run, until its report',
  replay: 'replay, until its report',
  verdict: 'submission, until its verdict',
  check: 'check of Go',
  'sign-in': 'password, until accepted',
  'first-visit': 'first page, with its files',
  start: 'Start, until the editor’s page',
  editor: 'arrival, until the editor',
  result: 'deadline, until the points',
  cohort: 'instructor’s page',
};

const faultNames: Record<Fault, string> = {
  draftsLost: 'drafts lost',
  jobsLost: 'runs and submissions lost',
  storedTwice: 'stored twice',
  judgedTwice: 'judged twice',
  neverJudged: 'never judged',
  internalErrors: 'internal errors',
  solutionsFailed: 'correct solutions failed',
  lastDraftsUnsubmitted: 'last drafts not submitted',
};

const victimNames: Record<Victim, string> = { postgres: 'PostgreSQL', worker: 'the worker', site: 'the site' };

export function lessonSections(figures: LessonFigures): string[][] {
  const { arrival, lesson, afterwards, exam } = figures;
  const name = exam ? 'exam' : 'lesson';
  return [
    waitLines('the arrival', arrival),
    cpuLines('CPU time in the arrival', arrival),
    waitLines(`the ${name}`, lesson),
    cpuLines(`CPU time in the ${name}`, lesson),
    exam ? cpuLines('CPU time after the deadline', afterwards) : [],
    targetLines(figures),
    tallyLines(figures),
    judgingLines(figures),
  ];
}

export const besideSections = ({ commit, ratios, ...figures }: NonNullable<LoadFigures['beside']>): string[][] => [
  [`An equal class used ${commit} at the same time, so all waits are longer than on one site.`],
  ...lessonSections(figures),
  ratios === null
    ? ['A class took the whole lesson to arrive. To compare them, give fewer --learners.']
    : [
        row('CPU ms per second, once seated', 'here', commit, 'ratio'),
        ratioRow('outside the sandbox', ratios.outsideSandbox),
        ratioRow('the whole installation', ratios.installation),
      ],
];

function targetLines({ arrival, lesson, exam }: LessonFigures): string[] {
  const { waits } = exam ? arrival : lesson;
  const line = (name: string, ms: number | null | undefined, targetMs: number): string =>
    typeof ms === 'number' ? row(name, ms, targetMs, ms <= targetMs ? 'met' : 'missed') : row(name, 'none', targetMs);
  const waitLine = (kind: WaitKind, targetMs: number): string => line(waitNames[kind], waits[kind]?.p95, targetMs);
  const lines = exam
    ? [
        waitLine('start', examTargetsMs.start),
        line('deadline, until last verdict', exam.lastVerdictMs, examTargetsMs.lastVerdict),
      ]
    : Object.entries(lessonTargetsMs).map(([kind, targetMs]) => waitLine(kind as WaitKind, targetMs));
  return [row('targets, with waits at p95', 'ms', 'target'), ...lines];
}

const waitLines = (name: string, { waits, seconds }: Phase): string[] => [
  row(`waits in ${name}, ${Math.round(seconds)} s`, 'count', 'p50 ms', 'p95 ms', 'p99 ms'),
  ...waitKinds.flatMap((kind) => {
    const spread = waits[kind];
    return spread ? row(waitNames[kind], spread.count, spread.p50, spread.p95, spread.p99) : [];
  }),
];

function tallyLines(lesson: LessonFigures): string[] {
  const { waits, exam, acknowledged, pace, checksPostponed, receivedBytes, kills, begunAgain, faults, errors } = lesson;
  const failed = Object.entries(errors);
  const pauses = pace ? `  median ${fixed(pace.p50 / 1000, 1)} s, p95 ${fixed(pace.p95 / 1000, 1)} s` : '';
  return [
    ...(exam ? [row('exams started', exam.sittings), row('submitted by the deadline', exam.submittedByDeadline)] : []),
    row('drafts saved', acknowledged.drafts),
    row('  then asked to pause', pace?.count ?? 0) + pauses,
    row('runs and submissions accepted', acknowledged.jobs),
    ...(waits.check ? [row('checks of Go postponed', checksPostponed)] : []),
    row('MB fetched, without streams', Math.round(receivedBytes / 1e6)),
    ...kills.map(killLine),
    ...(kills.length > 0 ? [row('jobs begun again after a kill', begunAgain)] : []),
    ...Object.entries(faults).map(([fault, count]) => row(faultNames[fault as Fault], count)),
    row(
      'requests failed',
      failed.reduce((sum, [, count]) => sum + count, 0),
    ),
    ...failed.map(([line, count]) => `  ${count} × ${line}`),
  ];
}

function killLine({ victim, atSeconds, backAfterSeconds, forGood }: Kill): string {
  if (forGood) return `killed the second ${victim} at ${atSeconds} s, for good`;
  const end = backAfterSeconds === null ? 'it did not come back' : `back after ${backAfterSeconds} s`;
  return `killed ${victimNames[victim]} at ${atSeconds} s; ${end}`;
}

function cpuLines(title: string, { cpuMs: time, seconds }: Span): string[] {
  if (time === null || seconds === 0) return [];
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
    row(title, 's', 'cores'),
    ...lines.map(([name, ms]) => row(name, fixed(ms / 1000, 1), fixed(ms / 1000 / seconds, 2))),
  ];
}

const judgingLines = ({ judging }: LessonFigures): string[] => [
  row('the judge’s CPU time, all jobs', 'count', 's', 'mean ms'),
  ...Object.entries(judging).map(([name, { count, cpuMs }]) =>
    count > 0 ? row(name, count, fixed(cpuMs / 1000, 1), Math.round(cpuMs / count)) : row(name, 0),
  ),
];
