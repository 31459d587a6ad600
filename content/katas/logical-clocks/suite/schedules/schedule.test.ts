/** The events that schedules produce, for hand-drawn, seeded and written-out schedules. */
import { describe, expect, test } from 'vitest';
import { randomOf } from '#grader/sim/random.ts';
import { historyOf } from '../../world/execution.ts';
import { timesOf, written } from '../../world/schedule.ts';
import { diagram } from './diagram.ts';
import { seededSchedule } from './seeded.ts';
import { asData, writtenOut } from './written-out.ts';

const overtaken = diagram(
  'f a . . c |', //
  '. . a f . | c',
);

test('each receive event points to its send, even if the message was overtaken', () => {
  expect(historyOf(overtaken)).toEqual([
    { kind: 'send', process: 0, message: 5, peer: 1 },
    { kind: 'send', process: 0, message: 0, peer: 1 },
    { kind: 'receive', process: 1, message: 0, peer: 0, sentAt: 1 },
    { kind: 'receive', process: 1, message: 5, peer: 0, sentAt: 0 },
    { kind: 'send', process: 0, message: 2, peer: 1 },
  ]);
  expect(timesOf(overtaken)).toEqual([0, 1, 2, 3, 4]);
});

test('a schedule’s data holds its processes, moves, arrivals and claims', () => {
  expect(asData({ ...overtaken, claims: [{ at: 3, lamport: 9 }] })).toEqual([
    { kind: 'processes', count: 2 },
    { kind: 'send', at: 0, process: 0, to: 1, message: 5, arrivesAt: 3 },
    { kind: 'send', at: 1, process: 0, to: 1, message: 0, arrivesAt: 2 },
    { kind: 'send', at: 4, process: 0, to: 1, message: 2 },
    { kind: 'claim', at: 3, lamport: 9 },
  ]);
});

test('a schedule without moves has no events', () => {
  expect(historyOf(written(3, []))).toEqual([]);
});

describe('seeded schedules', () => {
  const all = Array.from({ length: 400 }, (_, label) =>
    seededSchedule(randomOf(11).split(label), { processes: [1, 6], events: [0, 32] }),
  );
  const histories = all.map(historyOf);

  test('seeded schedules have their stated length, and deliver nothing twice or to its sender', () => {
    for (const [index, history] of histories.entries()) {
      expect(history).toHaveLength(all[index]!.events);
      const words = history.flatMap(({ kind, message }) => (kind === 'local' ? [] : [`${kind} ${message}`]));
      expect(new Set(words).size).toBe(words.length);
      for (const { process, peer } of history) expect(peer).not.toBe(process);
    }
  });

  test('seeded schedules give the same events when written out, one per millisecond', () => {
    for (const [index, schedule] of all.entries()) {
      const out = writtenOut(schedule);
      expect(historyOf(out)).toEqual(histories[index]);
      expect(timesOf(out)).toEqual(histories[index]!.map((_, tick) => tick));
    }
  });

  test('seeded schedules reach every process count, late and overtaken messages, and message 0', () => {
    expect(new Set(all.map(({ processes }) => processes)).size).toBe(6);
    const receives = histories.flatMap((history) => history.map((event, tick) => ({ ...event, tick })));
    expect(receives.some(({ sentAt, tick }) => sentAt !== undefined && tick - sentAt > 10)).toBe(true);
    expect(receives.some(({ message }) => message === 0)).toBe(true);
    const overtakings = histories.filter((history) => {
      const sends = history.flatMap(({ sentAt }) => (sentAt === undefined ? [] : [sentAt]));
      return sends.some((sentAt, index) => index > 0 && sends[index - 1]! > sentAt);
    });
    expect(overtakings.length).toBeGreaterThan(50);
  });
});
