import { describe, expect, test } from 'vitest';
import type { Outcome } from '../outcome.ts';
import type { Act, Fault, NodeHistory } from './history.ts';
import { resultText } from './result-text.ts';
import { findingsOf, type LiveResult } from './result.ts';

const beats = (from: number, to: number, step = 10): Act[] =>
  Array.from({ length: (to - from) / step + 1 }, (_, index) => ({ kind: 'beat', at: from + index * step }));
const lead = (at: number, token: number): Act => ({ kind: 'lead', at, token });
const follow = (at: number): Act => ({ kind: 'follow', at });
const node = (id: string, acts: (Act | Act[])[], faults: Fault[] = []): NodeHistory => ({
  id,
  acts: acts.flat(),
  faults,
});

const pause: Fault[] = [
  { kind: 'paused', at: 205 },
  { kind: 'resumed', at: 4_000 },
];
/** n1 leads and stands still from 200 to 4,000, while n2 takes over. */
const afterPause = (acts: (Act | Act[])[], faults = pause, token = 7) =>
  findingsOf(
    [
      node('n1', [beats(0, 100), lead(105, 5), beats(110, 200), ...acts], faults),
      node('n2', [beats(0, 3_000), lead(3_005, token), beats(3_010, 5_000)]),
    ],
    5_000,
  );

describe('two leaders at once', () => {
  test('a leader does not count while it is paused, or for 20 ms afterwards', () => {
    expect(afterPause([beats(4_000, 4_020), follow(4_020), beats(4_030, 5_000)]).violations).toEqual([]);
  });

  test('a run fails if a resumed leader still leads after 20 ms', () => {
    const { overlaps, violations } = afterPause([beats(4_000, 4_030), follow(4_035), beats(4_040, 5_000)]);
    expect(overlaps).toEqual([{ nodes: ['n1', 'n2'], fromMs: 4_020, toMs: 4_030 }]);
    expect(violations).toEqual([{ rule: 'one-leader', message: 'n1 and n2 led at once, from 4.02 s to 4.03 s.' }]);
  });

  test('a leader does not count while a busy machine pauses it', () => {
    const { violations, events } = afterPause([follow(4_001), beats(4_000, 5_000)], []);
    expect(violations).toEqual([]);
    expect(events[1]).toEqual({ kind: 'stalled', node: 'n1', atMs: 200, forMs: 3_801 });
  });

  test('a resumed leader gets more time to step down if a busy machine delays it', () => {
    expect(afterPause([beats(4_000, 4_080, 40), follow(4_500), beats(4_490, 5_000)]).violations).toEqual([]);
  });

  test('a killed leader no longer counts', () => {
    expect(afterPause([], [{ kind: 'killed', at: 205 }])).toMatchObject({ overlaps: [], refused: [] });
  });

  test('a second leader counts even if it leads for less than a beat', () => {
    const steady = node('n1', [beats(0, 50), lead(55, 1), beats(60, 200)]);
    const brief = node('n2', [beats(0, 100), lead(102, 2), follow(103), beats(110, 200)]);
    expect(findingsOf([steady, brief], 200).overlaps).toEqual([{ nodes: ['n1', 'n2'], fromMs: 102, toMs: 102 }]);
  });
});

describe('a fenced resource', () => {
  test('fencing refuses a waking leader’s write, even if the node steps down at once', () => {
    expect(afterPause([follow(4_001), beats(4_000, 5_000)]).refused).toEqual([
      { node: 'n1', token: 5, greatest: 7, atMs: 4_000, writes: 1 },
    ]);
  });

  test('fencing refuses every write from a stale leader', () => {
    expect(afterPause([beats(4_010, 5_000)]).refused).toMatchObject([{ node: 'n1', writes: 101 }]);
  });

  test('a run fails if two leaders share a fencing token', () => {
    const { refused, violations } = afterPause([follow(4_001)], pause, 5);
    expect(refused).toEqual([]);
    expect(violations).toEqual([
      {
        rule: 'tokens-rise',
        message: 'n2 led with token 5 after n1 had led with token 5. Each new leader needs a greater token.',
      },
    ]);
  });
});

describe('the printed result', () => {
  const textOf = (outcome: Outcome, findings = findingsOf([], 0)): string => {
    const result: LiveResult = { ...outcome, ...findings, kata: 'k', server: { name: 'etcd', version: '3.4.23' } };
    return resultText(result, false);
  };

  test('the result says who led when, and which writes fencing would have refused', () => {
    expect(textOf({ kind: 'failed' }, afterPause([beats(4_010, 4_500), follow(4_505)]))).toBe(
      [
        '○ Failed: two nodes led at once.',
        '  n1 and n2 led at once, from 4.03 s to 4.50 s.',
        '',
        'Who led when:',
        '   0.10 s  n1 leads with token 5',
        '   0.20 s  n1 is paused',
        '   3.00 s  n2 leads with token 7',
        '   4.00 s  n1 resumes',
        '   4.50 s  n1 steps down',
        '',
        'A fenced resource would have refused:',
        '   4.00 s  51 writes by n1 with token 5, because it had seen 7',
        '',
        'k · etcd 3.4.23 · run without a sandbox',
      ].join('\n'),
    );
  });

  test('a solution’s error cannot control the terminal', () => {
    expect(textOf({ kind: 'crashed', node: 'n2', line: 4, error: '\u001B[2Jgone\n● Passed' })).toMatch(
      /^○ Crashed at line 4, on n2: ␛\[2Jgone ● Passed\n/,
    );
  });

  test('the result shortens a long list of leaders', () => {
    const acts = Array.from({ length: 30 }, (_, turn) => [lead(turn * 2, 1), follow(turn * 2 + 1)]);
    expect(textOf({ kind: 'passed' }, findingsOf([node('n1', acts)], 60))).toContain('… and 20 more; --json has all.');
  });
});
