import { expect, test } from 'vitest';
import { languageOfFile } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { parseFolder } from '../parse-folder.ts';
import { readFolder } from '../read-folder.ts';
import { checkKata, type Grading } from './check-kata.ts';
import { closingNotes, findingLine } from './report-lines.ts';

const counter = parseFolder(readFolder(`${import.meta.dirname}/../counter`));

interface Figures {
  /** Of its verdicts, in order. The last repeats. */
  cpuMs: number[];
  peakMib?: number;
  recordsMib?: number;
  fails?: true;
}

/** Checks a kata whose solutions have these files and figures. */
async function checked(figures: Record<string, Figures>, seeds = 3) {
  const solutions = Object.keys(figures).map((file) => ({ file, language: languageOfFile(file), source: file }));
  const judge: Grading = {
    countHits: async () => undefined,
    async grade({ source, seed }) {
      const { cpuMs, fails } = figures[source] ?? { cpuMs: [60_000], fails: true };
      const verdict = fails ? { kind: 'failed', violations: [] } : { kind: 'passed', bonusViolations: [] };
      return {
        result: { seed, ...verdict } as unknown as Verdict,
        cpuMs: cpuMs.length > 1 ? cpuMs.shift()! : cpuMs[0]!,
      };
    },
    async measureMemory({ source }) {
      const { peakMib, recordsMib } = figures[source]!;
      const records = recordsMib === undefined ? undefined : { peakMib: recordsMib, limitMib: 256 };
      return peakMib === undefined ? undefined : { peakMib, limitMib: 256, records };
    },
  };
  const report = await checkKata({ ...counter, solutions, mutants: [] }, judge, { seeds });
  return {
    outcome: report.outcome,
    details: report.findings.flatMap((finding) => findingLine(finding).details),
    notes: closingNotes({ ...report, unbrokenRules: [] }).flatMap(({ text, details }) => [text, ...details]),
  };
}

test.each([1, 3])(
  'a solution’s CPU time leaves out its first verdict’s one-time work, with --seeds %i',
  async (seeds) => {
    const { details, notes } = await checked({ 'gossip.ts': { cpuMs: [4_000, 240], peakMib: 38.6 } }, seeds);
    expect(details).toEqual(['A verdict takes 0.24 s of CPU time, and its memory peaks at 39 of the 256 MiB allowed.']);
    expect(notes).toEqual([]);
  },
);

test('a solution whose memory could not be measured still gets its CPU time', async () => {
  expect((await checked({ 'gossip.go': { cpuMs: [1_260] } })).details).toEqual(['A verdict takes 1.3 s of CPU time.']);
});

test('the check says how many cores a class needs for the dearest solution, and still calls the kata fit', async () => {
  const figures = { 'log.go': { cpuMs: [5_300] }, 'log.py': { cpuMs: [7_700] }, 'log.ts': { cpuMs: [600] } };
  expect(await checked(figures)).toMatchObject({
    outcome: 'fit',
    notes: [
      'Verdicts are expensive: log.py takes 7.7 s of CPU time.',
      'If 100 learners each submit such a program every five minutes, they keep 2.6 cores busy.',
      expect.stringContaining('Ask your operator'),
    ],
  });
});

test('an author who wrote neither Python nor Go learns what those would cost', async () => {
  expect((await checked({ 'log.ts': { cpuMs: [900] } })).notes).toEqual([
    'Verdicts may be expensive in Python and Go, although log.ts takes only 0.9 s of CPU time.',
    expect.stringContaining('0.3 cores busy'),
    'Python and Go cost up to 6 times as much, so 1.8 cores. Add a solution in either to measure that.',
    expect.stringContaining('Ask your operator'),
  ]);
  const { notes } = await checked({ 'log.js': { cpuMs: [3_000] } });
  expect(notes.join(' ')).toMatch(/^Verdicts are expensive.* 1\.0 cores busy.* so 6\.0 cores/);
});

test('a measurement in Python replaces the estimate', async () => {
  expect((await checked({ 'log.py': { cpuMs: [2_900] }, 'log.ts': { cpuMs: [900] } })).notes).toEqual([]);
});

test('the check warns of each solution that takes three quarters of the memory, and still calls the kata fit', async () => {
  const figures = { 'log.go': { cpuMs: [900], peakMib: 191 }, 'log.py': { cpuMs: [900], peakMib: 192 } };
  expect(await checked(figures)).toMatchObject({
    outcome: 'fit',
    notes: ['Memory is tight: log.py peaks at 192 of the 256 MiB allowed.', expect.stringContaining('may run out')],
  });
});

test('the check warns of a solution that fits only with room for the judge’s records', async () => {
  expect(await checked({ 'log.py': { cpuMs: [900], peakMib: 560, recordsMib: 239 } })).toMatchObject({
    details: ['A verdict takes 0.9 s of CPU time, and its memory peaks at 560 MiB, with the judge’s records.'],
    notes: [
      'Memory is tight: log.py needs extra room for the judge’s records, which take 239 of the 256 MiB allowed.',
      expect.stringContaining('may run out'),
    ],
  });
});

test('a solution that fails gets no figures and no warning', async () => {
  const { details, notes } = await checked({ 'log.py': { cpuMs: [9_000], peakMib: 250, fails: true } });
  expect([...details, ...notes].join()).not.toMatch(/CPU|MiB/);
});
