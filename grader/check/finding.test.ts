import { expect, test } from 'vitest';
import { ordinal } from '#contract/text/counted.ts';
import { at, Citation, finding } from './finding.ts';

test('a finding lists the events that it cites as its causes, and marks each in its sentence', () => {
  const found = finding`Process ${2} sent ${at(4)} what ${new Citation(1, 'event 1')} was about, and received it ${at(9)}.`;
  const { message, causes, cited } = found;
  expect(message).toBe('Process 2 sent at tick 4 what event 1 was about, and received it at tick 9.');
  expect(causes).toEqual([4, 1, 9]);
  expect(cited.map((end) => message.slice(0, end).split(' ').slice(-2).join(' '))).toEqual([
    'tick 4',
    'event 1',
    'tick 9',
  ]);
});

test('a finding writes ordinals as people do', () => {
  const ordinals = [1, 2, 3, 4, 11, 12, 13, 21, 102, 111].map(ordinal);
  expect(ordinals).toEqual(['1st', '2nd', '3rd', '4th', '11th', '12th', '13th', '21st', '102nd', '111th']);
});
