/**
 * Reaches the first requirement the way a learner does: start, submit, get a verdict, end. Only the verdict and the
 * clock are faked.
 */
import { expect, it } from 'vitest';
import { graceMs, type Mode } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { end, start } from '../attempt/requests.ts';
import { submitJob } from '../submission/submit.ts';
import { selectStanding } from './testing/own-work.ts';

withServerDatabase();

const kata = 'logical-clocks';
const monday = Date.UTC(2026, 10, 23, 9);
const passed = {
  ...internalErrorVerdict({ id: '', kata }),
  kind: 'passed',
  bonus: [],
  bonusViolations: [],
  sample: { nodes: 1, events: [] },
} as Verdict;

/**
 * Starts an attempt at `from` and submits a pass `afterMs` later. The learner then ends it, unless time has run out.
 */
async function passIn(actor: Actor, mode: Mode, from: number, afterMs: number) {
  const started = await withClock(new Date(from), () => start(actor, { kata, mode }));
  if (started.kind === 'refused') throw new Error(started.message);
  const attempt = started.attempt.id;
  const work = { kata, language: 'typescript', source: 'export class Process {}', attempt };
  const handed = await withClock(new Date(from + afterMs), () => submitJob('submission', actor, work));
  if (handed.kind === 'refused') throw new Error(handed.message);
  await database().submission.update({ where: { id: handed.id }, data: { state: 'done', verdict: passed } });
  await withClock(new Date(from + afterMs), () => end(actor, { attempt, as: 'handed-in' }));
}

it('a learner meets the first requirement by a timed pass and one from memory, and by nothing less', async () => {
  const actor = await someActor();
  const first = async () => {
    const { state, have } = (await selectStanding(actor)).requirements[0]!;
    return `${state}, ${have}`;
  };
  expect(await first()).toBe('open, 0');
  await passIn(actor, 'practice', monday, 5 * minuteMs);
  expect(await first()).toBe('open, 0');
  await passIn(actor, 'timed', monday + 60 * minuteMs, 12 * minuteMs);
  expect(await first()).toBe('partly, 1');
  await passIn(actor, 'timed', monday + 120 * minuteMs, 11 * minuteMs);
  expect(await first()).toBe('partly, 1');
  await passIn(actor, 'from-memory', monday + 180 * minuteMs, 20 * minuteMs + graceMs);
  expect(await first()).toBe('met, 2');
});
