import { expect, test } from 'vitest';
import { randomOf } from '#grader/sim/random.ts';
import { everyStore } from '../scenarios.ts';
import { seededSchedule } from './seeded.ts';

test('no key starts or ends with a space, since HTTP strips those (RFC 9110, section 5.5)', () => {
  const seeded = Array.from({ length: 500 }, (_, seed) => seededSchedule(randomOf(seed)));
  const keys = [...everyStore.flatMap(([, , schedules]) => schedules), ...seeded].flatMap(({ requests }) =>
    requests.map(({ key }) => key),
  );
  expect(keys.length).toBeGreaterThan(1_000);
  expect(keys.filter((key) => key !== null && key !== key.trim())).toEqual([]);
});
