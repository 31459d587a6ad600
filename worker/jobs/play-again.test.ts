import { describe, expect, it } from 'vitest';
import type { GradeRequest } from '#contract/judge/request.ts';
import { failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { CannotReplay, type ReplayOrder } from '#contract/verdict/replay.ts';
import { runOutcomeSchema } from '#contract/verdict/run-report.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { playAgain } from './play-again.ts';

const request = { kata: 'logical-clocks', language: 'typescript', source: 'mended' } as const;
const order: ReplayOrder = { seed: 7, replay: { seed: 9, schedule: [{ kind: 'local' }], invariant: 'asked' } };

const played = async (verdict: Verdict, given = order) =>
  runOutcomeSchema.parse(await playAgain({ grade: () => Promise.resolve(verdict) }, request, given));

describe('a replay', () => {
  it('a replay uses the stored verdict’s part, not the open attempt’s', async () => {
    const asked: GradeRequest[] = [];
    const grade = (one: GradeRequest) => (asked.push(one), Promise.resolve(passedWith([])));
    await playAgain({ grade }, request, { ...order, part: 'process' });
    await playAgain({ grade }, { ...request, part: 'process' }, order);
    expect(asked).toEqual([
      { ...request, ...order, part: 'process' },
      { ...request, ...order },
    ]);
  });

  it('a replay shows only its own rule if that breaks again, even behind a worse one', async () => {
    const rules = [ruleThat('broken', 'worse'), ruleThat('broken', 'asked'), ruleThat('held', 'hidden')];
    const outcome = await played(failedWith(rules, ['worse', 'asked']));
    expect(outcome).toMatchObject({
      rule: rules[1],
      found: { title: 'Title of asked', violation: { invariant: 'asked' } },
    });
    expect(JSON.stringify(outcome)).not.toMatch(/worse|hidden/);
  });

  it('a replay shows another rule that breaks', async () => {
    expect(await played(failedWith([ruleThat('broken', 'other'), ruleThat('held', 'asked')], ['other']))).toMatchObject(
      {
        rule: { id: 'asked', outcome: 'held' },
        found: { kind: 'broken', title: 'Title of other' },
      },
    );
  });

  it('a replay is never a pass, and does not hold a missed bonus against the fix', async () => {
    const verdict = passedWith([ruleThat('held', 'asked'), ruleThat('broken', 'extra', true)]);
    expect(await played(verdict)).toEqual({
      kind: 'replayed',
      kata: 'logical-clocks',
      elapsedMs: 400,
      rule: ruleThat('held', 'asked'),
      found: { kind: 'nothing', trace: verdict.sample },
    });
  });

  it('a replay draws no execution for a rule about the source’s text', async () => {
    const unscheduled = { ...order, replay: { ...order.replay, schedule: [] } };
    expect(await played(passedWith([ruleThat('held', 'asked')]), unscheduled)).not.toHaveProperty('found.trace.events');
  });

  it('a replay reports a throw or a limit as any run does', async () => {
    const ended = { ...passedWith([]), rules: undefined };
    expect(await played({ ...ended, kind: 'crashed', error: 'Error: no', line: 3 })).toMatchObject({
      rule: { id: 'asked', outcome: 'not-reached' },
      found: { kind: 'crashed', error: 'Error: no', line: 3 },
    });
    const exhausted = { kind: 'exhausted', resource: 'time', limit: 5000 } as const;
    expect(await played({ ...ended, ...exhausted })).toMatchObject(exhausted);
  });

  it('a replay reports an unreadable schedule, and leaves any other failure to the queue', async () => {
    const failing = (error: Error) => playAgain({ grade: () => Promise.reject(error) }, request, order);
    expect(await failing(new CannotReplay('no such step'))).toEqual({ kind: 'unplayable', kata: 'logical-clocks' });
    await expect(failing(new Error('ours'))).rejects.toThrow('ours');
  });
});
