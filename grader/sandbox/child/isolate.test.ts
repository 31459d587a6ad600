import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { bundleJudge } from '../bundle.ts';
import type { ChildReply, JudgeRequest } from '../child-protocol.ts';
import { admit } from '../javascript/engine.ts';
import { defaultLimits } from '../limits.ts';
import { judgeInIsolate, loadScript } from './isolate.ts';

const kata = join(import.meta.dirname, '../../../content/katas/idempotent-payments');
const solution = readFileSync(join(kata, 'solutions/plain.js'), 'utf8');

/** Judges on a few schedules. */
async function judged(
  source: string,
  limits = defaultLimits,
  schedules = 10,
  report = (_: ChildReply): void => undefined,
) {
  const { code, hash } = await bundleJudge(join(kata, 'suite/index.ts'));
  const { script, description } = await loadScript(code);
  const admitted = await admit(source, 'javascript', description.exports);
  if (admitted.kind !== 'admitted') throw new Error(admitted.message);
  const job = { kind: 'grade', schedules } as const;
  const request: JudgeRequest = {
    kind: 'judge',
    hash,
    program: { kind: 'module', code: admitted.code },
    seed: 1,
    limits,
    job,
  };
  return judgeInIsolate(script, request, report);
}

test('an answer above its limit never reaches the parent process', async () => {
  const limits = { ...defaultLimits, answerKib: 1 };
  await expect(judged(solution, limits)).resolves.toEqual({ kind: 'exhausted', resource: 'output', limit: 1 });
});

test('the sandbox sends its parent a pulse for every slow execution, but fewer progress reports', async () => {
  // Each look at the clock finds a second gone.
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
  onTestFinished(() => clock.mockRestore());
  const heard: string[] = [];
  await judged(solution, defaultLimits, 120, ({ kind }) => void heard.push(kind));
  expect(heard.filter((kind) => kind === 'progress').length).toBeLessThan(40);
  expect(heard.filter((kind) => kind === 'pulse').length).toBeGreaterThanOrEqual(120);
});
