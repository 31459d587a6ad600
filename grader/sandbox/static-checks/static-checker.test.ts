import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { troubledCheckers } from '../testing/troubled.ts';
import { createStaticChecker } from './static-checker.ts';
import { openStaticProcess, staticAllowance } from './static-process.ts';

const opened: { close(): Promise<void> }[] = [];
afterEach(() => Promise.all(opened.splice(0).map((one) => one.close())));

/** Checks sources one after the other, by processes that `open` starts. */
function checkerOf(open?: typeof openStaticProcess) {
  const checker = createStaticChecker(join(import.meta.dirname, '../testing/static-toy.ts'), open);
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

  test.each([
    ['loops', 'time', 300],
    ['grows', 'memory', 256],
  ])(
    'a source that %s hits the static checks’ %s limit, and the next is checked as usual',
    async (source, resource, limit) => {
      const cpuMs = resource === 'time' ? limit : Infinity;
      const { check } = checkerOf((file) => openStaticProcess(file, { ...staticAllowance, cpuMs }));
      expect(await check(source)).toEqual({ kind: 'exhausted', resource, limit });
      expect(await check('quiet')).toEqual(quiet);
    },
  );

  test.each(['SIGKILL', 'SIGSTOP'] as const)(
    'static checks find the same after their process gets a %s',
    async (signal) => {
      const undisturbed = await checkerOf().check('loud');
      expect(await checkerOf(troubledCheckers(signal)).check('loud')).toEqual(undisturbed);
    },
  );

  test.each(['SIGKILL', 'SIGSTOP'] as const)(
    'static checks that get a %s twice count as our failure',
    async (signal) => {
      const { check } = checkerOf(troubledCheckers(signal, signal));
      expect(await check('quiet')).toMatchObject({ kind: 'broken' });
      expect(await check('quiet')).toEqual(quiet);
    },
  );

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
