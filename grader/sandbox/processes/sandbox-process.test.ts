// @slow
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { queryObjects } from 'node:v8';
import { afterEach, describe, expect, test } from 'vitest';
import { bundleJudge } from '../bundle.ts';
import type { JudgeRequest } from '../child-protocol.ts';
import { defaultLimits } from '../limits.ts';
import { toyKata } from '../testing/toy.ts';
import { stopProcess } from '../testing/troubled.ts';
import { readUsage } from './process-usage.ts';
import { openSandboxProcess, type SandboxProcess } from './sandbox-process.ts';

let opened: SandboxProcess[] = [];
afterEach(async () => {
  await Promise.all(opened.map((process) => process.kill()));
  opened = [];
});

async function openLoaded(): Promise<{
  process: SandboxProcess;
  judge: (program: string, limits?: Partial<typeof defaultLimits>) => ReturnType<SandboxProcess['exchange']>;
}> {
  const process = await openSandboxProcess();
  opened.push(process);
  const script = await bundleJudge(toyKata.suiteFile);
  await process.exchange({ kind: 'load', ...script }, defaultLimits);
  return {
    process,
    judge: (program, changed = {}) => {
      const limits = { ...defaultLimits, ...changed };
      const request: JudgeRequest = {
        kind: 'judge',
        hash: script.hash,
        program: { kind: 'module', code: program },
        seed: 1,
        limits,
        job: { kind: 'run' },
      };
      return process.exchange(request, limits);
    },
  };
}

describe('a sandbox process', () => {
  test('the parent kills a sandbox process at its CPU time limit', async () => {
    const { process, judge } = await openLoaded();
    expect(await judge('(function(){for(;;);})', { cpuMs: 100 })).toEqual({
      kind: 'exhausted',
      resource: 'time',
      limit: 100,
    });
    await process.kill();
    expect(await readUsage(process.pid)).toBeUndefined();
  });

  test('a sandbox process ends with its parent, even during an endless loop', async () => {
    const parent = execFile(process.execPath, [join(import.meta.dirname, '../testing/endless-job.ts')]);
    const [line] = (await once(createInterface({ input: parent.stdout! }), 'line')) as [string];
    const pid = Number(line);
    const cpuMs = async () => (await readUsage(pid))?.cpuMs;
    const before = (await cpuMs())!;
    await expect.poll(cpuMs, { timeout: 60_000 }).toBeGreaterThan(before + 500);
    parent.kill('SIGKILL');
    await expect.poll(() => readUsage(pid), { timeout: 60_000 }).toBeUndefined();
  });

  test('a submission is not blamed if somebody kills its sandbox process', async () => {
    const { process: sandbox, judge } = await openLoaded();
    const judged = judge('(function(){for(;;);})');
    process.kill(sandbox.pid, 'SIGKILL');
    expect(await judged).toMatchObject({ kind: 'died', note: expect.stringContaining('SIGKILL') as string });
  });

  test('a submission is not blamed if its sandbox process stalls', async () => {
    const { process: sandbox, judge } = await openLoaded();
    stopProcess(sandbox.pid);
    expect(await judge('(function(){return {}})', { idleMs: 50 })).toMatchObject({ kind: 'stalled' });
  });

  test('a sandbox process reports a failure if it does not know the suite', async () => {
    const { process } = await openLoaded();
    const request: JudgeRequest = {
      kind: 'judge',
      hash: 'unknown',
      program: { kind: 'module', code: '' },
      seed: 1,
      limits: defaultLimits,
      job: { kind: 'run' },
    };
    expect(await process.exchange(request, defaultLimits)).toMatchObject({
      kind: 'replied',
      reply: { kind: 'failed' },
    });
  });

  test('a program counts as crashed even if reading its error throws again', async () => {
    const { judge } = await openLoaded();
    const answer = await judge('(function(){ throw new Proxy({}, { get() { throw 1 } }) })');
    expect(answer).toMatchObject({ kind: 'replied', reply: { kind: 'judged', outcome: { kind: 'crashed' } } });
  });
});

test('a living process keeps none of its earlier requests in our memory', async () => {
  const process = await openSandboxProcess();
  opened.push(process);
  class Probe {
    readonly kind = 'probe';
    readonly hash = 'unknown';
    readonly folder = '/dev/null';
  }
  for (let count = 0; count < 3; count += 1) await process.exchange(new Probe(), defaultLimits);
  // The last watch may still be waiting for its next poll.
  await expect.poll(() => queryObjects(Probe), { timeout: 60_000 }).toBe(0);
});
