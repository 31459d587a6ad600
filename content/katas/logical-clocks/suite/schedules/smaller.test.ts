import { expect, test } from 'vitest';
import { shrink } from '#grader/check/shrink.ts';
import { atOnce } from '#grader/check/steps.ts';
import { randomOf } from '#grader/sim/random.ts';
import { historyOf } from '../../world/execution.ts';
import { type Schedule, timesOf } from '../../world/schedule.ts';
import { diagram } from './diagram.ts';
import { seededSchedule } from './seeded.ts';
import { smallerSchedules } from './smaller.ts';
import { tampered } from './tampering.ts';
import { writtenOut } from './written-out.ts';

const seeded = Array.from({ length: 30 }, (_, label) =>
  seededSchedule(randomOf(8).split(label), { processes: [3, 6], events: [25, 40] }),
);

test('the shrinker first replaces a seeded schedule with its explicit moves', () => {
  for (const schedule of seeded) expect([...smallerSchedules(schedule)]).toEqual([writtenOut(schedule)]);
});

test('every later candidate of the shrinker can be played, and has claims only for its events', () => {
  for (const [label, schedule] of seeded.entries())
    for (const smaller of smallerSchedules(tampered(randomOf(label), schedule))) {
      const times = timesOf(smaller);
      const { moves, claims, processes } = smaller;
      expect(historyOf(smaller).length).toBe(times.length);
      expect([
        ...moves.filter(({ process }) => !(process < processes)),
        ...claims.filter(({ at, vector }) => !times.includes(at) || (vector && vector.length !== processes)),
      ]).toEqual([]);
    }
});

test('a relay through a third process shrinks to four events of three processes', () => {
  const relays = (schedule: Schedule) => {
    const history = historyOf(schedule);
    return history.some(
      ({ sentAt, process, peer }) =>
        sentAt !== undefined &&
        history.some(
          (earlier, before) =>
            before < sentAt && earlier.kind === 'receive' && earlier.process === peer && earlier.peer !== process,
        ),
    );
  };
  const relaying = seeded.filter(relays);
  expect(relaying.length).toBeGreaterThan(5);
  for (const schedule of relaying) {
    const failing = (candidate: Schedule) => ({ schedule: candidate, events: historyOf(candidate).length });
    const ways = {
      smaller: (from: { schedule: Schedule }) => smallerSchedules(from.schedule),
      shorter: () => [],
      attempt: (candidate: Schedule) => (relays(candidate) ? failing(candidate) : undefined),
    };
    const { schedule: smallest, events } = atOnce(shrink(failing(schedule), ways, () => false));
    expect(smallest.processes).toBe(3);
    expect(events).toBe(4);
  }
});

test('removing a process removes its entries from every claim', () => {
  const schedule = { ...diagram('. .', '. o', 'o .'), claims: [{ at: 0, vector: [7, 8, 9] }] };
  expect([...smallerSchedules(schedule)]).toContainEqual({
    ...diagram('. o', 'o .'),
    claims: [{ at: 0, vector: [8, 9] }],
  });
});

test('removing an event also lowers the Lamport times claimed for the others', () => {
  const schedule = { ...diagram('o o o'), claims: [{ at: 1, lamport: 3 }] };
  expect([...smallerSchedules(schedule)]).toContainEqual({ ...diagram('. o o'), claims: [{ at: 1, lamport: 2 }] });
});
