// @slow
/** A long scene must not cost the memory of all that was ever sent. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { readPeakMib } from '#grader/sandbox/processes/process-usage.ts';
import { openSandboxProcess } from '#grader/sandbox/processes/sandbox-process.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';

const store = parseFolder(readFolder(join(import.meta.dirname, 'testing/katas/replicated-kv')));

/** The peak is that of a whole new sandbox process. On a busy machine, a job may need a second one for its records. */
async function withAppends(count: number, value: string, source: string) {
  const suite = store.suite.replace('n < 100', `n < ${count}`).replaceAll(`value: 'x'`, `value: '${value}'`);
  let pid = 0;
  async function openProcess() {
    const sandbox = await openSandboxProcess();
    pid = sandbox.pid;
    return sandbox;
  }
  const judge = judgeWith({ katas: [judgedFolder(store.description, suite)], openProcess });
  onTestFinished(() => judge.close());
  const verdict = await judge.grade({ kata: 'replicated-kv', language: 'javascript', source, seed: 1, schedules: 30 });
  expect(verdict.coverage['Requests']).toBeGreaterThan(count);
  return { verdict, peakMib: (await readPeakMib(pid))! };
}

test('a program that sends its whole log gets its rule’s verdict on 300 requests, within 200 MiB', async () => {
  const { source } = store.cheats.find(({ file }) => file === 'never-compacts.js')!;
  const { verdict, peakMib } = await withAppends(300, 'x', source);
  expect(verdict).toMatchObject({ kind: 'failed', violations: [{ invariant: 'compact' }] });
  expect(peakMib).toBeLessThanOrEqual(200);
});

test('ten times the requests take at most twice the memory, if the program’s own state is bounded', async () => {
  const { source } = store.solutions[0]!;
  const usual = await withAppends(100, '', source);
  const tenfold = await withAppends(1_000, '', source);
  expect([usual.verdict.kind, tenfold.verdict.kind]).toEqual(['passed', 'passed']);
  expect(tenfold.peakMib).toBeLessThanOrEqual(2 * usual.peakMib);
});
