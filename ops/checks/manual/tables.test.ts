/** The manual's tables and lists, compared with the code they describe. */
import { expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import raftSuite from '#content/katas/raft-election/suite/index.ts';
import { standard } from '#content/standing/standard.ts';
import {
  draftLimit,
  kataArchiveLimit,
  pushLimit,
  reportLimit,
  rosterLimit,
  sourceLimit,
  usualLimit,
  workLimit,
} from '#contract/access/body-limits.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { draftLimitBytes } from '#contract/attempt/draft.ts';
import { budgetMs } from '#contract/job/budget.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { grouped } from '#contract/text/counted.ts';
import { fileLimitBytes } from '#contract/text/saved-report.ts';
import { rejectionReasons, resources, verdictSchema } from '#contract/verdict/verdict.ts';
import { dailyBytes } from '#domain/work/attempt/quota.ts';
import { keptPerMinute } from '#domain/work/draft/revisions.ts';
import { usualCeiling } from '#grader/kit/event-limits.ts';
import { eventsPerReport } from '#grader/kit/world/meter.ts';
import { absentGlobals } from '#grader/sandbox/absent-globals.ts';
import { parserAllowance } from '#grader/sandbox/javascript/parser-process.ts';
import {
  earnedMsMax,
  eventsPerCpuSecond,
  executionsPerAllowance,
  totalCpuMsOf,
  defaultLimits,
} from '#grader/sandbox/limits.ts';
import { allowedGlobals } from '#grader/sandbox/realm/harden.ts';
import { staticAllowance } from '#grader/sandbox/static-checks/static-process.ts';
import { exitCodes } from '#ops/commands/grade/exit-code.ts';
import { environment, readSettings } from '#ops/server/settings.ts';
import { captures, codeIn, sectionOf, tableOf, textOf } from './testing/pages.ts';

const seconds = (ms: number) => `${ms / 1000} s`;
const kib = (bytes: number) => `${bytes / 1024} KiB`;
const mib = (count: number) => `${count.toLocaleString('en-GB')} MiB`;
/** The first two columns, without backticks. */
const pairsOf = (page: string, heading: string) =>
  Object.fromEntries(tableOf(page, heading).map((row) => row.map((cell) => cell.replaceAll('`', ''))));
/** Everything that the first column has in backticks. */
const namesOf = (page: string, heading: string) => tableOf(page, heading).flatMap(([names]) => codeIn(names));

test('the settings table has every setting, with its default', () => {
  const defaults: Record<string, unknown> = environment.parse({});
  expect(pairsOf('docs/reference/settings.md', 'Settings')).toEqual({
    ...Object.fromEntries(Object.keys(environment.shape).map((name) => [name, String(defaults[name] ?? 'none')])),
    PUBLIC_URL: readSettings({ PORT: '4321' }).publicUrl.replace('4321', 'PORT'),
    JUDGE_CHILDREN: 'one per core',
    BACKUP_DIR: readSettings({ DATA_DIR: '/DATA_DIR' }).backupDir.slice(1),
  });
});

test('the manual states the limits that the judge enforces', () => {
  const { cpuMs, memoryMib, recordsMib, answerKib, consoleKib } = defaultLimits;
  const total = seconds(totalCpuMsOf(defaultLimits, 0));
  expect(pairsOf('docs/reference/settings.md', 'Limits')).toEqual({
    source: kib(sourceLimitBytes),
    "the judge's records of one execution": `${recordsMib} MiB more`,
    events: `${grouped(usualCeiling)}, or ${grouped(raftSuite.ceiling)} in Raft's election; a tenth of that in one execution`,
    'CPU time in one execution': `${seconds(cpuMs)}, which start again every ${grouped(eventsPerReport)} events`,
    'CPU time in total': `${total}, plus 1 s per ${grouped(eventsPerCpuSecond)} events. Events earn at most ${seconds(earnedMsMax)}`,
    memory: mib(memoryMib),
    'output: the traces in a verdict': mib(answerKib / 1024),
    'console output kept from a run': `${consoleKib} KiB`,
  });
  expect(sectionOf('docs/reference/settings.md', 'Limits')).toContain(`every ${executionsPerAllowance} executions`);
  expect(textOf('README.md')).toContain(
    `${kib(sourceLimitBytes)}, up to ${mib(memoryMib)} of memory, and at least ${total} of CPU time`,
  );
  expect(tableOf('docs/reference/settings.md', 'Parsers').map((row) => row.slice(1, 3))).toEqual(
    [parserAllowance, staticAllowance].map((allowance) => [seconds(allowance.cpuMs), mib(allowance.memoryMib)]),
  );
});

test('the manual states the quotas and the grace period that the site enforces', () => {
  expect(Object.values(pairsOf('docs/reference/settings.md', 'Quotas'))).toEqual([
    kib(draftLimitBytes),
    `${keptPerMinute} per minute`,
    `${mib(dailyBytes / 2 ** 20)} per day`,
  ]);
  expect(sectionOf('docs/operate/monitoring.md', 'The queue')).toContain(`more than ${seconds(budgetMs)} of CPU time`);
  expect(sectionOf('docs/learn/learning.md', 'Attempts')).toContain(`grace period of ${seconds(graceMs)}`);
});

test('the table of request sizes has the limits that the server enforces', () => {
  const limits = [
    usualLimit,
    workLimit,
    sourceLimit,
    rosterLimit,
    draftLimit,
    pushLimit,
    kataArchiveLimit,
    reportLimit,
  ];
  expect(tableOf('docs/reference/settings.md', 'Request sizes').map((row) => row.slice(1))).toEqual(
    limits.map((limit) => [
      limit.bytes < 2 ** 20 ? kib(limit.bytes) : mib(limit.bytes / 2 ** 20),
      limit.kind === 'parsed' ? limit.values.toLocaleString('en-GB') : 'any',
    ]),
  );
});

test('nginx lets through the largest report that the site accepts', () => {
  const size = fileLimitBytes / 2 ** 20;
  expect(textOf('docs/teach/helping.md')).toContain(`up to ${size} MB`);
  for (const page of ['ops/deploy/nginx.conf', 'docs/operate/monitoring.md'])
    expect(captures(textOf(page), /client_max_body_size (\w+)/g)).toContain(`${size}m`);
});

test('the table of verdicts has every kind, resource and reason for rejection', () => {
  const rows = tableOf('docs/learn/verdicts.md', 'Kinds of verdict');
  const details: Record<string, readonly string[]> = { exhausted: resources, rejected: rejectionReasons };
  expect(rows.map(([kind, meaning]) => codeIn(`${kind} ${meaning}`))).toEqual(
    verdictSchema.options.map(({ shape: { kind } }) => [kind.value, ...(details[kind.value] ?? [])]),
  );
});

test('the verdict format lists every field of every kind', () => {
  const common = namesOf('docs/reference/formats.md', 'Verdict');
  const rows = tableOf('docs/reference/formats.md', 'Verdict', 1);
  expect(rows.map(([kind, fields]) => [...codeIn(kind), new Set([...common, ...codeIn(fields)])])).toEqual(
    verdictSchema.options.map(({ shape }) => [shape.kind.value, new Set(Object.keys(shape))]),
  );
});

test('the manual lists every exit code of grade', () => {
  const rows = tableOf('docs/learn/terminal.md', 'Judge a file');
  expect(rows.map(([code]) => Number(code))).toEqual(Object.values(exitCodes));
});

test('the sandbox has the globals that the manual promises, and lacks those it warns of', () => {
  expect(
    namesOf('docs/learn/languages.md', 'What the sandbox has').filter((name) => !allowedGlobals.has(name)),
  ).toEqual([]);
  expect(Object.keys(absentGlobals)).toEqual(
    expect.arrayContaining(codeIn(sectionOf('docs/learn/languages.md', 'What it does not have'))),
  );
});

test('the manual gives each required kata’s time limit', () => {
  expect(Object.entries(pairsOf('docs/learn/learning.md', 'The katas'))).toEqual(
    catalogue.filter(({ required }) => required).map(({ slug, limitMinutes }) => [slug, `${limitMinutes} min`]),
  );
});

test('the manual lists each hand-built kata, variant and sequel with its schedules', () => {
  const counts = pairsOf('docs/reference/settings.md', 'Schedules');
  const katas = catalogue.filter(({ inFolder }) => !inFolder);
  expect(katas.map(({ slug }) => [slug, counts[slug] ?? '0'])).toEqual(
    katas.map(({ slug, schedules }) => [slug, schedules.toLocaleString('en-GB')]),
  );
});

test('the manual words the requirements as the site does', () => {
  expect(captures(sectionOf('docs/learn/learning.md', 'The completion standard'), /^\d\. (.+)$/gm)).toEqual(
    standard.map(({ sentence }) => sentence),
  );
});
