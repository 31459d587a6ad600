import { randomUUID } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { keepChange } from '#domain/change/keep-change.ts';
import { withClock } from '#domain/clock.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { archiveCohort, makeCohort } from '#server/cohorts/cohort/cohorts.ts';
import { joinCohort, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { siteNews } from '#server/requests/event-stream/news.ts';
import { after, kata, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { failure } from '#server/testing/stored-work.ts';
import { listening, statesOf } from '#server/testing/streams.ts';
import { grant } from '#server/work/attempt/grant.ts';
import { someTerm } from '../gradebook/testing/term.ts';
import { cohortEvents, selectOptionalPulse } from './pulse.ts';

withServerDatabase();

it('a cohort’s page refreshes for new members, attempts and verdicts, but not for unshared work', async () => {
  const operator = await someActor(true);
  const learner = await someActor();
  const stranger = await someActor();
  const made = await makeCohort(operator, 'Spring');
  if (made.kind === 'refused') throw new Error(made.message);
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id: made.id } });
  const pulse = (actor = operator, at = startedAt) => withClock(at, () => selectOptionalPulse(actor, made.id));
  let last = await pulse();
  const expectNew = async () => {
    const next = await pulse();
    expect(next).not.toBe(last);
    last = next;
  };

  await joinCohort(learner, joinCode);
  await expectNew();
  const attempt = await started(learner, 'timed');
  await expectNew();
  await withClock(startedAt, () => grant(operator, { attempt: attempt.id, minutes: 5 }));
  await expectNew();
  const { id } = await submitted(learner, startedAt);
  expect(await pulse()).toBe(last);
  await database().submission.update({ where: { id }, data: { state: 'done', verdict: failure } });
  await expectNew();
  const explanation = { kind: 'explanation', kata, text: new Uint8Array(), words: 0, complete: true } as const;
  await database().writing.create({ data: { accountId: learner.id, ...explanation, createdAt: startedAt } });
  await expectNew();
  await started(stranger, 'timed');
  expect(await pulse()).toBe(last);

  // A learner who joined before work was shared. Instructors see only that they have an attempt open.
  const quiet = await someActor();
  await database().membership.create({ data: { cohortId: made.id, accountId: quiet.id, role: 'learner' } });
  await expectNew();
  await started(quiet, 'timed');
  await expectNew();
  const unshared = await submitted(quiet, startedAt);
  await database().submission.update({ where: { id: unshared.id }, data: { state: 'done', verdict: failure } });
  expect(await pulse()).toBe(last);

  // Inactivity is one way of being stuck.
  expect(await pulse(operator, after(startedAt, 60_000))).not.toBe(last);
  for (const actor of [learner, stranger]) expect(await pulse(actor)).toBeNull();
  expect(await selectOptionalPulse(operator, randomUUID())).toBeNull();
  await archiveCohort(operator, made.id, true);
  expect(await pulse()).toBe('archived');
});

it('a cohort’s page hears of every logged change, and of leaving and rejoining', async () => {
  const term = await someTerm();
  const { cohortId: cohort, instructor } = term;
  const learner = await term.member('Ada', { gradesStaySince: startedAt });
  await database().cohort.update({ where: { id: cohort }, data: { joinCode: 'ABCDEFGH' } });
  const pulse = () => withClock(startedAt, () => selectOptionalPulse(instructor, cohort));
  const acts = [
    () => keepChange(database(), { kind: 'kata-set', detail: { kata }, by: instructor.id, cohort }),
    () => leaveCohort(learner, cohort),
    () => joinCohort(learner, 'ABCDEFGH'),
  ];
  const pulses = new Set([await pulse()]);
  await listening();
  for (const act of acts) {
    const heard = vi.fn();
    const unsubscribe = siteNews().subscribe(heard, cohort);
    await act();
    await listening();
    unsubscribe();
    expect(heard).toHaveBeenCalledWith({ kind: 'cohort', id: cohort });
    pulses.add(await pulse());
  }
  expect(pulses.size).toBe(4);
});

it('a cohort’s page does not refresh for a saved draft, but does for a new attempt', async () => {
  const operator = await someActor(true);
  const learner = await someActor();
  const made = await makeCohort(operator, 'Autumn');
  if (made.kind === 'refused') throw new Error(made.message);
  await database().membership.create({ data: { cohortId: made.id, accountId: learner.id, role: 'learner' } });
  const attempt = await started(learner, 'practice');
  await listening();
  const states = statesOf(await cohortEvents(sessionFor(operator), made.id, new Request('http://dojo.test/')));
  const first = await states.next();

  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  const statements = await statementsOf(async () => {
    await saved(learner, attempt.id, startedAt);
    await listening();
    await vi.advanceTimersByTimeAsync(5000);
    await listening();
  }).finally(() => vi.useRealTimers());
  expect(statements.filter((text) => text.includes('sessionVersion'))).toEqual([]);

  await started(learner, 'timed', startedAt, { kata: 'raft-election' });
  expect(await states.next()).not.toBe(first);
  await states.close();
});
