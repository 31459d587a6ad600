import { expect, it } from 'vitest';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import { noticeLengthMax, noticeTextSchema, type HeardCohort } from '#contract/teaching/announcements.ts';
import { heardCohorts } from '#domain/work/summary/attempt-news.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeSitting } from '#server/testing/exam.ts';
import { listening, statesOf } from '#server/testing/streams.ts';
import { attemptEvents } from '../attempt/events.ts';
import { someClass } from './testing/class.ts';

withServerDatabase();

const fromMemory = { mode: 'from_memory', limitSeconds: 1200, deadlineAt: new Date(8e12) } as const;

/** Opens an attempt's stream. `heard` gives the cohorts of each message in turn. */
async function watch(reader: Actor, attempt?: string) {
  const id = attempt ?? (await someAttempt(database(), reader.id)).id;
  const states = statesOf(await attemptEvents(sessionFor(reader), id, new Request('http://dojo.test/')));
  return { heard: async () => ((await states.next()) as AttemptNews).cohorts, close: () => states.close() };
}

async function listHeardCohorts(accountId: string, kata: string) {
  const [{ heard }] = await database().$queryRaw<[{ heard: HeardCohort[] }]>`
    select ${heardCohorts(Prisma.sql`${accountId}::uuid`, Prisma.sql`${kata}`)} as heard`;
  return heard;
}

it('a notice and its changes reach an open attempt, even a from-memory one', async () => {
  const own = await someClass();
  const other = await someClass('Evening');
  const learner = await own.admit();
  await listening();
  const stream = await watch(learner, (await someAttempt(database(), learner.id, fromMemory)).id);
  expect(await stream.heard()).toEqual([{ id: own.cohort, name: 'Autumn', notice: null, notesMark: null }]);
  await other.post('Not for you.');
  await own.note('merge-takes-maximum', 'Hidden from memory.');
  for (const text of ['Ten minutes left.', 'Five minutes left.']) {
    await own.post(text);
    expect(await stream.heard()).toMatchObject([{ notice: { text }, notesMark: null }]);
  }
  await own.post('');
  expect(await stream.heard()).toMatchObject([{ notice: null }]);
  await stream.close();
});

it('an announcement reaches a whole class without querying their attempts', async () => {
  const { admit, post, note } = await someClass();
  const learners = await Promise.all(Array.from({ length: 20 }, () => admit()));
  await listening();
  const streams = await Promise.all(learners.map((learner) => watch(learner)));
  const allHear = () => Promise.all(streams.map(({ heard }) => heard()));
  await allHear();
  const statements = await statementsOf(async () => {
    await post('Ten minutes left.');
    await allHear();
    await note('merge-takes-maximum', 'See slide 4.');
    await allHear();
  });
  expect(statements.filter((text) => text.includes('"Attempt"'))).toEqual([]);
  await note('one-leader', 'For another kata.', 'raft-election');
  await note('merge-takes-maximum', 'See slide 5.');
  const [told] = await allHear();
  expect(told).toEqual(await listHeardCohorts(learners[0]!.id, 'logical-clocks'));
  expect(JSON.stringify(told)).not.toMatch(/slide|merge/);
  await Promise.all(streams.map(({ close }) => close()));
});

it.each(['with', 'without'])('an attempt’s stream takes one statement for a learner %s a cohort', async (kind) => {
  const actor = kind === 'with' ? await (await someClass()).admit() : await someActor();
  const { id } = await someAttempt(database(), actor.id);
  await listening();
  const statements = await statementsOf(async () => {
    const stream = await watch(actor, id);
    expect((await stream.heard())?.length).toBe(kind === 'with' ? 1 : undefined);
    await stream.close();
  });
  expect(statements).toHaveLength(1);
});

it('an instructor who watches an attempt learns nothing about the learner’s other cohorts', async () => {
  const own = await someClass();
  const other = await someClass('Evening');
  const learner = await other.admit(await own.admit(undefined, { sharesSince: new Date() }));
  const stream = await watch(own.instructor, (await someAttempt(database(), learner.id)).id);
  expect(await stream.heard()).toBeUndefined();
  await stream.close();
});

it('a learner gets one notice per open cohort, and none from an archived or former one', async () => {
  const learner = await someActor();
  for (const name of ['Day', 'Evening', 'Archived', 'Left']) {
    const { admit, post, archive } = await someClass(name);
    await admit(learner, { leftAt: name === 'Left' ? new Date() : null });
    await post(`For ${name}.`);
    if (name === 'Archived') await archive();
  }
  const heard = await listHeardCohorts(learner.id, 'logical-clocks');
  expect(heard.map(({ notice }) => notice?.text)).toEqual(['For Day.', 'For Evening.']);
});

it('the site logs each announcement once, and refuses any in an archived cohort', async () => {
  const { cohort, post, note, archive } = await someClass();
  for (const text of ['', 'Room 4.', 'Room 4.', '']) await post(text);
  for (const text of ['', 'Slide 4.', 'Slide 4.', '']) await note('a', text);
  await archive();
  for (const late of [post('Late.'), note('a', 'Late.')])
    expect(await late).toEqual({ kind: 'refused', message: 'This cohort is archived. Restore it first.' });
  const changes = await database().change.findMany({ where: { cohortId: cohort }, orderBy: { id: 'asc' } });
  expect(changes.map(({ kind, detail }) => [kind, detail])).toEqual([
    ['notice-posted', { text: 'Room 4.' }],
    ['notice-removed', {}],
    ['rule-note-saved', { kata: 'logical-clocks', rule: 'a', text: 'Slide 4.' }],
    ['rule-note-removed', { kata: 'logical-clocks', rule: 'a' }],
  ]);
});

it('a notice is one paragraph, and the longest allowed can be posted', async () => {
  const { post } = await someClass();
  expect(noticeTextSchema.parse('Room 4.\r\n\r\n  Bring\0 a pen.')).toBe('Room 4. Bring a pen.');
  expect(noticeTextSchema.safeParse('字'.repeat(noticeLengthMax + 1)).success).toBe(false);
  expect(await post(noticeTextSchema.parse('字'.repeat(noticeLengthMax)))).toEqual({ kind: 'done' });
});

it('a learner in an exam hears only its cohort’s notice, and of no notes', async () => {
  const own = await someClass();
  const other = await someClass('Evening');
  const learner = await other.admit(await own.admit());
  await own.post('Ten minutes left.');
  await other.post('Remember to take the maximum.');
  const { id, kata } = await storeSitting(learner, own.cohort);
  expect(await listHeardCohorts(learner.id, kata)).toMatchObject([
    { notice: { text: 'Ten minutes left.' }, notesMark: null },
  ]);
  await database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'handed_in' } });
  expect(await listHeardCohorts(learner.id, kata)).toMatchObject([{ notesMark: '' }, { notesMark: '' }]);
});
