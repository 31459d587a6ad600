import { expect, test } from 'vitest';
import { Transcript } from './transcript.ts';

const megabyte = 'x'.repeat(1_000_000);

test('a long job’s transcript keeps its first and its latest executions', () => {
  const transcript = new Transcript();
  for (let execution = 0; execution < 500; execution++) {
    transcript.turnPage();
    transcript.add(0, 'event', megabyte);
  }
  const kept = [...transcript.executions.keys()];
  expect(kept.length).toBeLessThan(130);
  expect(kept).toEqual(expect.arrayContaining([0, 60, 440, 499]));
});

test('a transcript cuts a long execution between two events', () => {
  const transcript = new Transcript();
  for (let event = 0; event < 500; event++)
    for (const kind of ['event', 'call', 'call'] as const) transcript.add(0, kind, megabyte);
  expect(transcript.executions.get(0)).toHaveLength(66);
});
