import { expect, test } from 'vitest';
import type { SubmissionState } from '#contract/job/progress.ts';
import { minuteMs } from '#contract/time-units.ts';
import { countdownAt } from './countdown.ts';
import { tabClock, tabVerdict } from './tab-title.tsx';

const at = (leftMs: number) => tabClock(countdownAt(0, 20 * minuteMs, -leftMs));

test('a tab’s clock changes once a minute, and not at all in overtime', () => {
  expect([at(12 * minuteMs), at(11 * minuteMs + 1)]).toEqual(['12 min left', '12 min left']);
  expect([at(11 * minuteMs), at(1)]).toEqual(['11 min left', '1 min left']);
  expect([at(0), at(-5 * minuteMs)]).toEqual(['Overtime', 'Overtime']);
});

test('a tab names a verdict only once it is in, and only in the attempt that got it', () => {
  const subject = { id: 's', language: 'typescript', source: '', createdAt: 1000 } as const;
  const followed = (state: object) => ({ subject, state: state as SubmissionState, connection: 'live' as const });
  const failed = followed({ kind: 'done', verdict: { kind: 'failed' } });
  expect(tabVerdict(failed, 500)).toBe('Failed');
  const unfinished = { kind: 'crashed', unfinished: true, stages: [{ outcome: 'held' }] };
  expect(tabVerdict(followed({ kind: 'done', verdict: unfinished }), 500)).toBe('Right so far');
  expect(tabVerdict(failed, 2000)).toBeNull();
  expect(tabVerdict(followed({ kind: 'queued' }), 500)).toBeNull();
});
