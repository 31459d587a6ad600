// @slow
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { troubledCheckers } from '../testing/troubled.ts';
import { createStaticChecker } from './static-checker.ts';
import { openStaticProcess, staticAllowance } from './static-process.ts';

const toyFile = join(import.meta.dirname, '../testing/static-toy.ts');
const opened: { close(): Promise<void> }[] = [];
afterEach(() => Promise.all(opened.splice(0).map((one) => one.close())));

/** Checks sources one after the other, by processes that `open` starts. */
function checkerOf(open?: typeof openStaticProcess) {
  const checker = createStaticChecker(toyFile, open);
  opened.push(checker);
  const check = (source: string) => checker.check({ source, language: 'javascript', texts: { schema: 'x' } });
  return { ...checker, check };
}
const quiet = { kind: 'checked', findings: [] };

describe('static checks', () => {
  test('static checks list their rules, and report violations', async () => {
    const { rules, check } = checkerOf();
    expect(await rules()).toEqual([{ id: 'is-quiet', title: 'It is quiet' }]);
    expect(await check('quiet')).toEqual(quiet);
    expect(await check('loud')).toMatchObject({
      findings: [{ invariant: 'is-quiet', state: { texts: { schema: 'x' } } }],
    });
  });

  test('a source that loops hits the static checks’ time limit, and the next is checked as usual', async () => {
    const { check } = checkerOf((file) => openStaticProcess(file, { ...staticAllowance, cpuMs: 150 }));
    expect(await check('loops')).toEqual({ kind: 'exhausted', resource: 'time', limit: 150 });
    expect(await check('quiet')).toEqual(quiet);
  });

  test('a source that grows hits the static checks’ memory limit', async () => {
    const process = openStaticProcess(toyFile, { ...staticAllowance, cpuMs: Infinity });
    opened.push({ close: () => process.kill() });
    await process.ready;
    const attempt = await process.attempt({ source: 'grows', language: 'javascript', texts: {} });
    expect(attempt).toEqual({ kind: 'exhausted', resource: 'memory', limit: 256 });
  });

  test('a killed and a frozen static checker count as our failure, and one alone changes nothing', async () => {
    const { check } = checkerOf(troubledCheckers('SIGKILL', 'SIGSTOP', 'SIGKILL'));
    const notes = [expect.stringContaining('SIGKILL'), expect.stringContaining('almost none in the last 50 ms')];
    expect(await check('loud')).toEqual({ kind: 'broken', notes });
    const disturbed = await check('loud');
    expect(disturbed).toMatchObject({ kind: 'checked' });
    expect(disturbed).toEqual(await check('loud'));
  });

  test('a text that spoils the static checks does not affect the next', async () => {
    const { check } = checkerOf();
    expect(await check('spoils')).toEqual(quiet);
    expect(await check('quiet')).toEqual(quiet);
  });

  test('the judge retries failed static checks, then reports its own failure', async () => {
    const outcome = await checkerOf().check('throws');
    expect(outcome).toMatchObject({ kind: 'broken' });
    expect(outcome.kind === 'broken' && outcome.notes).toHaveLength(2);
  });

  test('static checks take simultaneous submissions one after the other', async () => {
    const outcomes = await Promise.all(['loud', 'quiet', 'loud'].map(checkerOf().check));
    expect(outcomes.map((outcome) => (outcome.kind === 'checked' ? outcome.findings.length : -1))).toEqual([1, 0, 1]);
  });
});
