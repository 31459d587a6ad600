import { describe, expect, test } from 'vitest';
import type { ChildReply, ChildRequest } from '../child-protocol.ts';
import { defaultLimits, jobsPerChild } from '../limits.ts';
import { createPool } from './pool.ts';
import type { Exchange, SandboxProcess } from './sandbox-process.ts';

const script = { code: '', ownRealm: '', hash: 'abc' };
const request = {
  program: { kind: 'module', code: '' } as const,
  seed: 1,
  limits: defaultLimits,
  job: { kind: 'run' } as const,
};
const loaded: ChildReply & { kind: 'loaded' } = {
  kind: 'loaded',
  description: { kind: 'described', exports: {}, rules: [], reusable: true },
};
const judged: Exchange = { kind: 'replied', reply: { kind: 'judged', outcome: { kind: 'unfit', message: 'fine' } } };
const died: Exchange = { kind: 'died', note: 'for no reason' };

/** Scripted processes: each one that starts gets the next list of answers, and the last answer repeats. */
function scripted(lives: Exchange[][]) {
  const seen = { started: 0, killed: 0, requests: [] as ChildRequest['kind'][] };
  const open = async (): Promise<SandboxProcess> => {
    const answers = [...(lives[Math.min(seen.started, lives.length - 1)] ?? [])];
    seen.started += 1;
    return {
      pid: seen.started,
      kill: async () => void (seen.killed += 1),
      exchange: async ({ kind }) => {
        seen.requests.push(kind);
        if (kind === 'load') return { kind: 'replied', reply: loaded };
        return answers.length > 1 ? answers.shift()! : answers[0]!;
      },
    };
  };
  return { seen, open };
}

describe('the pool', () => {
  test('the pool keeps a process warm, and loads a script into it once', async () => {
    const { seen, open } = scripted([[judged]]);
    const pool = createPool(1, open);
    await pool.judge(script, request);
    await pool.judge(script, request);
    expect(seen).toEqual({ started: 1, killed: 0, requests: ['load', 'judge', 'judge'] });
  });

  test('the pool retries a job in a fresh process if it ended for an unknown reason', async () => {
    const { seen, open } = scripted([[died], [judged]]);
    const outcome = await createPool(1, open).judge(script, request);
    expect(outcome).toEqual({ kind: 'unfit', message: 'fine' });
    expect(seen).toMatchObject({ started: 2, killed: 1 });
  });

  test('the pool gives up after two tries, and keeps both reasons', async () => {
    const { open } = scripted([[died]]);
    expect(await createPool(1, open).judge(script, request)).toEqual({
      kind: 'broken',
      notes: ['died: for no reason', 'died: for no reason'],
    });
  });

  test.each(['time', 'memory', 'output'] as const)(
    'the pool discards a process that ran out of %s, and never retries',
    async (resource) => {
      const { seen, open } = scripted([[{ kind: 'exhausted', resource, limit: 1 }], [judged]]);
      const pool = createPool(1, open);
      expect(await pool.judge(script, request)).toEqual({ kind: 'exhausted', resource, limit: 1 });
      expect(await pool.judge(script, request)).toMatchObject({ kind: 'unfit' });
      expect(seen).toMatchObject({ started: 2, killed: 1 });
    },
  );

  const graded = { ...request, job: { kind: 'grade', schedules: 100 } as const };

  test.each<Exchange>([
    died,
    { kind: 'exhausted', resource: 'time', limit: 1 },
    { kind: 'exhausted', resource: 'memory', limit: 1 },
    { kind: 'replied', reply: { kind: 'failed', note: 'ours' } },
    {
      kind: 'replied',
      swollen: true,
      reply: {
        kind: 'judged-warm',
        outcome: { kind: 'exhausted', resource: 'memory', limit: 1 },
        nth: 1,
        shared: true,
      },
    },
  ])('the pool never blames a submission for trouble in a warm isolate: %o', async (warm) => {
    const { seen, open } = scripted([[warm], [judged]]);
    const pool = createPool(1, open);
    await pool.describe(script);
    expect(await pool.judge(script, graded)).toEqual({ kind: 'unfit', message: 'fine' });
    expect(seen).toEqual({ started: 2, killed: 1, requests: ['load', 'judge-warm', 'load', 'judge'] });
  });

  test('progress never falls back when a fresh isolate takes over', async () => {
    const pool = createPool(1, async () => ({
      pid: 1,
      kill: async () => undefined,
      exchange: async ({ kind }, _, onProgress) => {
        if (kind === 'load') return { kind: 'replied', reply: loaded };
        for (const schedules of kind === 'judge' ? [20, 80] : [50]) onProgress!(schedules, 100);
        return kind === 'judge' ? judged : { kind: 'replied', reply: { kind: 'declined', reason: 'void' } };
      },
    }));
    const shown: number[] = [];
    await pool.describe(script);
    await pool.judge(script, graded, (schedules) => shown.push(schedules));
    expect(shown).toEqual([50, 50, 80]);
  });

  test('the pool replaces a process that still holds a submission’s memory', async () => {
    const { seen, open } = scripted([[{ ...judged, swollen: true }]]);
    expect(await createPool(1, open).judge(script, request)).toEqual({ kind: 'unfit', message: 'fine' });
    expect(seen).toMatchObject({ started: 2, killed: 1 });
  });

  test('the pool replaces a process after its quota of jobs', async () => {
    const { seen, open } = scripted([[judged]]);
    const pool = createPool(1, open);
    for (let n = 0; n < jobsPerChild + 1; n += 1) await pool.judge(script, request);
    expect(seen).toMatchObject({ started: 2, killed: 1 });
  });

  test('a pool of two processes judges at most two submissions at once', async () => {
    let inside = 0;
    let most = 0;
    const pool = createPool(2, async () => ({
      pid: 1,
      kill: async () => undefined,
      exchange: async ({ kind }) => {
        if (kind === 'load') return { kind: 'replied', reply: loaded };
        most = Math.max(most, ++inside);
        await Promise.resolve();
        inside -= 1;
        return judged;
      },
    }));
    await Promise.all(Array.from({ length: 9 }, () => pool.judge(script, request)));
    expect(most).toBe(2);
  });

  test('the pool starts a spare process only when all others are busy', async () => {
    const { seen, open } = scripted([[judged]]);
    const pool = createPool(1, open, 1);
    pool.wake();
    await pool.judge(script, request);
    expect(seen.started).toBe(1);
    await Promise.all([pool.judge(script, request), pool.judge(script, request)]);
    expect(seen.started).toBe(2);
  });

  test('a closed pool starts no process', async () => {
    const { seen, open } = scripted([[judged]]);
    const pool = createPool(1, open);
    await pool.judge(script, request);
    await pool.close();
    expect(await pool.judge(script, request)).toMatchObject({ kind: 'broken' });
    expect(seen).toMatchObject({ started: 1, killed: 1 });
  });
});
