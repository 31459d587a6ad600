import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { saved } from '#server/testing/attempt.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute, inBrowser } from '#server/testing/exam.ts';
import { judged, pass } from '#server/testing/stored-work.ts';
import { selectOptionalPulse } from '../board/pulse.ts';
import { report, someHall } from './testing/hall.ts';

withServerDatabase();

it('the room refreshes for silence, a waiting browser, a verdict and a deadline, but not for each save', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada', { deadlineAt: examMinute(1.85) });
  const seated = await inBrowser(ada.learner);
  const pulseAt = (minute: number) =>
    withClock(examMinute(minute), () => selectOptionalPulse(hall.instructor, hall.cohort));
  // All within one minute, because the pulse changes with each anyway.
  const calm = await pulseAt(1);
  expect(await pulseAt(1.3)).not.toBe(calm);
  await saved(seated, ada.id, examMinute(1.3));
  expect(await pulseAt(1.3)).toBe(calm);
  await report(ada, 1.3);
  await report(ada, 1.3, randomUUID());
  expect(await pulseAt(1.4)).not.toBe(calm);
  expect(await pulseAt(1.85)).toBe(calm);
  expect(await pulseAt(1.95)).not.toBe(calm);
  await judged(ada, 1.8, pass);
  expect(await pulseAt(1.85)).not.toBe(calm);
});
