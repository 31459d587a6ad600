import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { GradeRequest } from '#contract/judge/request.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge as realJudge, judgeWith } from './sandbox/testing/shared-judge.ts';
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
  const judge = judgeWith({ katas: [toyKata, checkedKata], submissionsPerIsolate, log });
  afterAll(() => judge.close());
  const grade = (source: string, more: Partial<GradeRequest> = {}) =>
    judge.grade({ kata: 'toy', language: 'typescript', source, replay, ...more });

  test('a replay plays its one schedule, and gives the verdict its seed', async () => {
    expect(await grade(unlucky)).toMatchObject({ kind: 'failed', seed: 13, schedules: 1 });
    expect(await grade(toySolution())).toMatchObject({ kind: 'passed', seed: 13, schedules: 1 });
  });

  test('a replay keeps the request’s seed if it names one', async () => {
    expect(await grade(unlucky, { seed: 7 })).toMatchObject({ kind: 'failed', seed: 7, schedules: 1 });
  });

  test('a replay still runs the static checks', async () => {
    const verdict = await grade(toySolution().replace("'toy'", "'loud'"), { kata: 'checked' });
    expect(verdict).toMatchObject({ kind: 'failed', schedules: 1, violations: [{ invariant: 'is-quiet' }] });
  });

  test('the judge throws if the suite cannot read a replay’s schedule', async () => {
    const refused = grade(toySolution(), { replay: { seed: 1, schedule: [{ kind: 'leap' }] } });
    await expect(refused).rejects.toBeInstanceOf(RangeError);
    await expect(refused).rejects.toHaveProperty('message', 'Cannot replay: the toy has no step called leap.');
    expect(logged).toEqual([]);
  });

  test('a submission that imitates a replay’s refusal only crashes', async () => {
    const thrown = "throw new Error('Cannot replay: mine');";
    for (const source of [toySolution(thrown), toySolution().replace('this.n = start;', thrown)])
      expect(await grade(source)).toMatchObject({ kind: 'crashed', error: 'Error: Cannot replay: mine' });
  });
});

describe('a payments replay with an unstarted stage', () => {
  const plain = readFileSync(
    new URL('../content/katas/idempotent-payments/solutions/plain.js', import.meta.url),
    'utf8',
  );
  const [handler, table] = plain.split(/(?=export const (?:schema|failureModes))/) as [string, string];
  const tableOf = (schema: string): string => `export const schema = '${schema}';\n`;
  const grade = (source: string, more: Partial<GradeRequest>) =>
    realJudge.grade({
      kata: 'idempotent-payments',
      language: 'javascript',
      seed: 1,
      schedules: 1,
      source: `${source}export const failureModes = [];`,
      ...more,
    });
  const replayOf = async (source: string): Promise<Partial<GradeRequest>> => {
    const { invariant, counterexample } = violationsOf(await grade(source, {}))[0]!;
    return { replay: { seed: counterexample.seed, schedule: counterexample.schedule, invariant } };
  };

  test('a replay credits a mended handler, and checks the table only once there is one', async () => {
    const asked = await replayOf(`export const handlePayment = async () => ({ status: 500, body: {} });${tableOf('')}`);
    const verdict = await grade(handler + tableOf(''), asked);
    expect(verdict).toMatchObject({ kind: 'passed', schedules: 1 });
    expect(JSON.stringify(verdict)).not.toContain('"stages"');
    expect(violationsOf(await grade(handler + tableOf('no table'), asked))).toMatchObject([
      { invariant: 'schema-is-a-valid-table' },
    ]);
  });

  test('a replay credits a mended table, but not a deleted one', async () => {
    const asked = await replayOf(handler + tableOf('no table'));
    expect(await grade(handler + table, asked)).toMatchObject({ kind: 'passed' });
    expect(await grade(handler + tableOf(''), asked)).toMatchObject({ kind: 'failed', unfinished: true });
  });
});
