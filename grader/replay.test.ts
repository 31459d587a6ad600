import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { GradeRequest } from '../contract/request.ts';
import { createJudge } from './judge.ts';
import { toyKata, toySolution } from './sandbox/testing/toy.ts';

const checkedKata = {
  ...toyKata,
  slug: 'checked',
  staticFile: join(import.meta.dirname, 'sandbox/testing/static-toy.ts'),
};
const replay = { seed: 13, schedule: [{ kind: 'add' }] };
/** Wrong only in the schedules whose seed ends in 3. */
const unlucky = toySolution().replace('this.n = start', 'this.n = start === 3 ? 0 : start');

describe.each([
  ['a warm', undefined],
  ['a fresh', 0],
])('a replay in %s isolate', (_, submissionsPerIsolate) => {
  const logged: string[] = [];
  const log = (line: string) => logged.push(line);
  const judge = createJudge({ children: 1, katas: [toyKata, checkedKata], submissionsPerIsolate, log });
  afterAll(() => judge.close());
  const grade = (source: string, more: Partial<GradeRequest> = {}) =>
    judge.grade({ kata: 'toy', language: 'typescript', source, replay, ...more });

  test('plays its one schedule, and gives the verdict its seed', async () => {
    expect(await grade(unlucky)).toMatchObject({ kind: 'failed', seed: 13, schedules: 1 });
    expect(await grade(toySolution())).toMatchObject({ kind: 'passed', seed: 13, schedules: 1 });
  });

  test('keeps the request’s seed if it names one', async () => {
    expect(await grade(unlucky, { seed: 7 })).toMatchObject({ kind: 'failed', seed: 7, schedules: 1 });
  });

  test('still runs the static checks', async () => {
    const verdict = await grade(toySolution().replace("'toy'", "'loud'"), { kata: 'checked' });
    expect(verdict).toMatchObject({ kind: 'failed', schedules: 1, violations: [{ invariant: 'is-quiet' }] });
  });

  test('is the caller’s mistake if the suite cannot read its schedule', async () => {
    const refused = grade(toySolution(), { replay: { seed: 1, schedule: [{ kind: 'leap' }] } });
    await expect(refused).rejects.toBeInstanceOf(RangeError);
    await expect(refused).rejects.toHaveProperty('message', 'Cannot replay: the toy has no step called leap.');
    expect(logged).toEqual([]);
  });

  test('is a crash if the submission throws the words of that refusal', async () => {
    const thrown = "throw new Error('Cannot replay: mine');";
    for (const source of [toySolution(thrown), toySolution().replace('this.n = start;', thrown)])
      expect(await grade(source)).toMatchObject({ kind: 'crashed', error: 'Error: Cannot replay: mine' });
  });
});
