import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import { PassTimes } from './pass-times.tsx';

function barsFor(limit: number, minutes: number[]): string[] {
  const timesMs = minutes.map((one) => one * minuteMs);
  const html = renderToStaticMarkup(<PassTimes limitMs={limit * minuteMs} timesMs={timesMs} medianMs={timesMs[0]!} />);
  return [...html.matchAll(/title="(.*?)"/g)].map(([, words]) => words!);
}

test('the bars count each learner once, even one who passed at the limit', () => {
  expect(barsFor(15, [4.9, 5, 15])).toEqual([
    '0 to 5 minutes: 1 learner',
    '5 to 10 minutes: 1 learner',
    '10 to 15 minutes: 1 learner',
  ]);
});

test('the bars reach past the limit for granted minutes, and widen to stay few', () => {
  expect(barsFor(15, [22]).at(-1)).toBe('20 to 25 minutes: 1 learner');
  expect(barsFor(480, [1])).toHaveLength(12);
});
