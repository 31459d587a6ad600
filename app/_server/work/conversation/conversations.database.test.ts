// @slow
import { randomUUID } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { commentsMax, conversationsMax, waitingMax, type Discussed } from '#contract/teaching/conversation.ts';
import { tell } from '#domain/queue.ts';
import { canAsk } from '#domain/work/access/conversations.ts';
import { listConversations, listOpenRequests } from '#domain/work/conversation/conversations.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import * as streams from '#server/requests/event-stream/answer-with-stream.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectOptionalPulse } from '#server/summaries/board/pulse.ts';
import { ownLists } from '#server/summaries/own-data/download.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { listening, statesOf } from '#server/testing/streams.ts';
import { attemptEvents } from '../attempt/events.ts';
import { closeRequest, markRead, writeComment } from './changes.ts';
import { discussionEvents, listUnread, selectDiscussion } from './discussion.ts';
import { someFailure } from './testing/request.ts';

withServerDatabase();

const line = (number: number) => ({ kind: 'line', line: number });
const step = (number: number, execution = 'some-rule') => ({ kind: 'step', execution, step: number });
const request = new Request('http://localhost/');
const messageOf = (answer: Discussed) => (answer.kind === 'refused' ? answer.message : 'done');

async function cohortOf(learner: Actor): Promise<{ cohort: string; instructor: Actor }> {
  const instructor = await someActor();
  const create = [
    { accountId: instructor.id, role: 'instructor' as const },
    { accountId: learner.id, role: 'learner' as const, sharesSince: new Date() },
  ];
  const { id } = await database().cohort.create({
    data: { name: 'Autumn', joinCode: randomUUID(), memberships: { create } },
  });
  return { cohort: id, instructor };
}

/** A learner in a cohort, with a failed submission in an open attempt. */
async function someClass() {
  const learner = await someActor();
  const { cohort, instructor } = await cohortOf(learner);
  const { id: attempt } = await someAttempt(database(), learner.id);
  const submission = await someFailure(learner.id, attempt);
  const seenBy = async (reader: Actor) => (await selectDiscussion(reader, submission))?.conversations;
  return {
    learner,
    instructor,
    cohort,
    attempt,
    submission,
    seenBy,
    write: async (author: Actor, text: string, over: object = {}) =>
      messageOf(await writeComment(author, { submission, cohort, place: line(2), text, ...over })),
    /** The first conversation as it now is. */
    async mark() {
      const { id, comments } = (await seenBy(learner))![0]!;
      return { conversation: id, seen: comments.at(-1)!.id };
    },
    waiting: async () =>
      (await listOpenRequests(asViewer(instructor), asCohort(cohort))).map(({ question }) => question),
  };
}

it('a learner asks, the instructor answers, and the learner follows up', async () => {
  const { learner, instructor, cohort, submission, write, waiting, mark, seenBy } = await someClass();
  const pulses = [await selectOptionalPulse(instructor, cohort)];
  await write(learner, 'Why is\n`term` stale?');
  await write(learner, 'It was 3 before.');
  pulses.push(await selectOptionalPulse(instructor, cohort));
  expect(await listOpenRequests(asViewer(instructor), asCohort(cohort))).toMatchObject([
    { accountId: learner.id, question: 'Why is `term` stale?', href: `/submissions/${submission}?line=2` },
  ]);

  await write(instructor, 'Look at line 1.');
  expect(pulses[1]).not.toBe(pulses[0]);
  expect(await selectOptionalPulse(instructor, cohort)).not.toBe(pulses[1]);
  expect(await waiting()).toEqual([]);
  expect(await listUnread(learner.id)).toMatchObject([{ place: line(2), asked: true, opening: 'Look at line 1.' }]);
  expect(await seenBy(instructor), 'Instructors get no read receipts').toMatchObject([{ unread: false }]);
  await markRead(learner, await mark());
  expect(await listUnread(learner.id)).toEqual([]);

  await write(learner, 'And then?');
  expect(await waiting()).toEqual(['And then?']);
  const sides = (await seenBy(learner))![0]!.comments.map(({ side }) => side);
  expect(sides).toEqual(['learner', 'learner', 'instructor', 'learner']);
  expect(await database().change.findMany({ where: { cohortId: cohort } })).toMatchObject([
    { kind: 'comment-written', byId: instructor.id, aboutId: learner.id },
  ]);
});

it('a learner hears of a comment that they did not ask for', async () => {
  const { learner, instructor, write, waiting } = await someClass();
  await write(instructor, 'Stop here.', { place: step(0) });
  expect(await listUnread(learner.id)).toMatchObject([{ place: step(0), asked: false }]);
  expect(await waiting()).toEqual([]);
});

it('either side can end a wait without a comment, unless a new comment has just arrived', async () => {
  const { learner, instructor, cohort, write, waiting, mark } = await someClass();
  await write(learner, 'Why?');
  await closeRequest(learner, await mark());
  expect(await waiting()).toEqual([]);
  const stale = await mark();
  await write(learner, 'Why?');
  expect(messageOf(await closeRequest(instructor, stale))).toBe('A new comment has arrived. Read it first.');
  expect(await waiting()).toEqual(['Why?']);
  await Promise.all([closeRequest(instructor, await mark()), closeRequest(instructor, await mark())]);
  expect([await waiting(), await listUnread(learner.id)]).toEqual([[], []]);
  expect(await database().change.findMany({ where: { cohortId: cohort } })).toMatchObject([{ kind: 'request-closed' }]);

  await write(instructor, 'One more thing.');
  await markRead(learner, stale);
  expect(await listUnread(learner.id)).toHaveLength(1);
});

it('a comment that is sent twice appears once', async () => {
  const { learner, instructor, write, seenBy } = await someClass();
  for (const author of [learner, instructor])
    expect(await Promise.all([write(author, 'Once'), write(author, 'Once')])).toEqual(['done', 'done']);
  expect(await seenBy(learner)).toMatchObject([{ comments: [{ side: 'learner' }, { side: 'instructor' }] }]);
});

it('the site refuses a comment that is empty, too long or on a place that does not exist', async () => {
  const { learner, write } = await someClass();
  const at = (place: object) => write(learner, 'Why?', { place });
  expect([await at(line(3)), await at(step(0))]).toEqual(['done', 'done']);
  expect(await at(line(4))).toBe('This submission has no such line.');
  for (const place of [step(1), step(0, 'sample')]) expect(await at(place)).toMatch(/no such event/);
  for (const place of [line(0), line(1.5), step(-1), {}]) expect(await at(place)).toBe('Choose a line or an event.');
  expect(await write(learner, ' \u200b')).toBe('Write a comment first.');
  expect(await write(learner, 'a'.repeat(2001))).toBe('Keep a comment to 2,000 characters or fewer.');
});

it('only the instructor can write a full conversation’s last comment', async () => {
  const { learner, instructor, write, mark } = await someClass();
  await write(learner, 'Why?');
  const comment = { conversationId: (await mark()).conversation, authorId: learner.id, createdAt: new Date() };
  await database().comment.createMany({ data: Array(commentsMax - 2).fill({ ...comment, text: 'And?' }) });
  expect(await write(learner, 'More')).toMatch(/is full/);
  expect(await write(instructor, 'Enough')).toBe('done');
  expect(await write(instructor, 'More')).toMatch(/is full/);
});

it('the site limits a learner’s waiting questions, a submission’s conversations and the rate of comments', async () => {
  const { learner, instructor, cohort: cohortId, submission: submissionId, write } = await someClass();
  const add = (count: number, waitingSince: Date | null) =>
    database().conversation.createMany({ data: Array(count).fill({ cohortId, submissionId, line: 1, waitingSince }) });
  await add(waitingMax, new Date());
  expect(await write(learner, 'Why?')).toMatch(/^10 of your questions are waiting/);
  await add(conversationsMax - waitingMax, null);
  const answers = [];
  for (let tries = 0; tries < 61; tries++) answers.push(await write(instructor, 'Look'));
  expect(answers.at(-2)).toMatch(/^This submission has 20 conversations/);
  expect(answers.at(-1)).toMatch(/^Too many comments/);
});

it('a submission takes 100 comments from all cohorts, and then only answers to waiting questions', async () => {
  const { learner, instructor, write, mark, seenBy } = await someClass();
  const other = await cohortOf(learner);
  await write(learner, 'Why?', { cohort: other.cohort });
  const comment = { conversationId: (await mark()).conversation, authorId: learner.id, createdAt: new Date() };
  await database().comment.createMany({ data: Array(98).fill({ ...comment, text: 'And?' }) });
  const full = 'A submission holds up to 100 comments. Continue on another submission.';
  expect(await write(learner, 'The last')).toBe('done');
  expect(await write(learner, 'More')).toBe(full);
  expect(await write(instructor, 'Unasked', { place: line(1) })).toBe(full);
  expect(await write(instructor, 'The answer')).toBe('done');
  expect(await write(instructor, 'More')).toBe(full);
  expect((await seenBy(learner))!.flatMap(({ comments }) => comments)).toHaveLength(101);
});

// This precedes the tests of streams, because a closed stream still finishes its read, which would be counted.
it('one statement lists a cohort’s help requests, oldest first and without removed accounts', async () => {
  const { learner, instructor, cohort, submission, write, waiting } = await someClass();
  await write(learner, 'First', { place: step(0) });
  await write(learner, `\u202eSecond ${'long '.repeat(100)}`);
  const [first, second] = await listOpenRequests(asViewer(instructor), asCohort(cohort));
  expect(first?.href).toBe(`/submissions/${submission}/executions/some-rule?at=0&comments`);
  expect(second?.question).toMatch(/^⟨U\+202E⟩Second .{100,140}…$/);
  // The other reads the viewer's hidings, which a page reads only once.
  expect(await statementsOf(waiting)).toHaveLength(2);
  await database().account.update({ where: { id: learner.id }, data: { removedAt: new Date() } });
  expect(await waiting()).toEqual([]);
});

it('a stream reads no comment again while nothing changes', async () => {
  const { learner, submission, write } = await someClass();
  await write(learner, 'Why?');
  const answer = vi.spyOn(streams, 'answerWithStream');
  await statesOf(await discussionEvents(sessionFor(learner), submission, request)).close();
  const streamed = answer.mock.calls[0]![2];
  answer.mockRestore();
  const heartbeat = async () => (await statementsOf(() => streamed.read())).join();
  expect(await heartbeat()).not.toContain('"Comment"."text"');
  await write(learner, 'And?');
  expect(await heartbeat()).toContain('"Comment"."text"');
});

it('a stream shows the changes that add no comment', async () => {
  const { learner, instructor, submission, write, mark } = await someClass();
  await write(instructor, 'Look.');
  await write(learner, 'Why?');
  await listening();
  const page = statesOf(await discussionEvents(sessionFor(learner), submission, request));
  await page.next();
  await markRead(learner, await mark());
  expect(await page.next()).toMatchObject({ conversations: [{ unread: false, waiting: true }] });
  await closeRequest(learner, await mark());
  expect(await page.next()).toMatchObject({ conversations: [{ waiting: false }] });
  await database().account.update({ where: { id: instructor.id }, data: { name: 'Renamed' } });
  await tell(database(), { kind: 'conversation', id: submission });
  expect(await page.next()).toMatchObject({ conversations: [{ comments: [{ by: 'Renamed' }, {}] }] });
  const clock = { limitSeconds: 1200, deadlineAt: new Date(Date.now() + 1_200_000) };
  await someAttempt(database(), learner.id, { kata: 'raft-election', mode: 'from_memory', ...clock });
  await tell(database(), { kind: 'conversation', id: submission });
  expect(await page.next()).toMatchObject({ conversations: [], hidden: true });
  await page.close();
});

it('instructors cannot read a conversation from the learner’s other cohort', async () => {
  const { learner, instructor, cohort, submission, write, seenBy, mark } = await someClass();
  const other = await cohortOf(learner);
  expect((await selectDiscussion(learner, submission))?.cohorts.map(({ id }) => id)).toEqual([other.cohort, cohort]);
  await write(learner, 'Why?');
  expect([
    await seenBy(other.instructor),
    await listOpenRequests(asViewer(other.instructor), asCohort(other.cohort)),
  ]).toEqual([[], []]);
  const place = (await selectOptionalPlace(other.instructor, other.cohort, learner.id))!;
  expect(await listConversations(asViewer(other.instructor), place.cohort.id, place.id)).toEqual([]);
  expect(await write(other.instructor, 'Mine')).toBe('Conversation not found.');
  expect(messageOf(await closeRequest(other.instructor, await mark()))).toBe('Conversation not found.');
  expect(await write(other.instructor, 'Mine', { cohort: other.cohort })).toBe('done');
  expect([(await seenBy(instructor))?.length, (await seenBy(learner))?.length]).toEqual([1, 2]);
});

const endings: Record<string, (cohortId: string, accountId: string) => Promise<unknown>> = {
  'has left': (cohortId, accountId) =>
    database().membership.updateMany({ where: { cohortId, accountId }, data: { leftAt: new Date() } }),
  'does not share': (cohortId, accountId) =>
    database().membership.updateMany({ where: { cohortId, accountId }, data: { sharesSince: null } }),
  'is in an archived cohort': (id) => database().cohort.update({ where: { id }, data: { archivedAt: new Date() } }),
};

it.each(Object.keys(endings))(
  'a learner who %s keeps their conversations, and instructors see none',
  async (ending) => {
    const { learner, instructor, cohort, write, waiting, seenBy } = await someClass();
    await write(instructor, 'Look here.');
    await write(learner, 'Why?');
    expect(await canAsk(asViewer(learner))).toBe(true);
    await endings[ending]!(cohort, learner.id);
    expect([await seenBy(instructor), await seenBy(await someActor(true))]).toEqual([undefined, undefined]);
    expect([await waiting(), await canAsk(asViewer(learner))]).toEqual([[], false]);
    expect(await write(instructor, 'Because.')).toBe('Submission not found.');
    expect(await write(learner, 'Hello?')).toMatch(/^You can ask only in an open cohort/);
    const kept = [{ comments: [{ text: 'Look here.' }, { text: 'Why?' }] }];
    expect(await seenBy(learner)).toMatchObject(kept);
    expect(await ownLists['conversations']!(asViewer(learner))).toMatchObject(kept);
  },
);

it('a from-memory attempt at any kata hides every comment until it ends', async () => {
  const { learner, instructor, cohort, submission, write, mark, seenBy } = await someClass();
  await write(learner, 'Why?');
  const before = await mark();
  const clock = { limitSeconds: 1200, deadlineAt: new Date(Date.now() + 1_200_000) };
  const { id } = await someAttempt(database(), learner.id, { kata: 'raft-election', mode: 'from_memory', ...clock });
  expect(await write(instructor, 'The secret')).toBe('done');
  const hidden = { side: 'learner', cohorts: [], conversations: [], hidden: true };
  expect(await selectDiscussion(learner, submission)).toEqual(hidden);
  const place = (await selectOptionalPlace(learner, cohort, learner.id))!;
  expect([await listUnread(learner.id), await listConversations(asViewer(learner), place.cohort.id, place.id)]).toEqual(
    [[], []],
  );
  expect(await canAsk(asViewer(learner))).toBe(false);
  const marks = [await markRead(learner, before), await closeRequest(learner, before)];
  for (const message of [await write(learner, 'Psst'), ...marks.map(messageOf)])
    expect(message).toBe('Comments are hidden until your from-memory attempt ends.');
  const stream = statesOf(await attemptEvents(sessionFor(learner), id, request));
  expect(await stream.next()).toMatchObject({ unread: [] });
  await stream.close();

  await database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'abandoned' } });
  expect(await seenBy(learner)).toMatchObject([{ unread: true, comments: [{}, { text: 'The secret' }] }]);
  expect(await listConversations(asViewer(learner), place.cohort.id, place.id)).toMatchObject([
    { opening: 'The secret' },
  ]);
});

it('the site streams a question to the instructor’s page, and the answer to the learner’s attempt alone', async () => {
  const { learner, instructor, attempt, submission, write } = await someClass();
  await listening();
  const page = statesOf(await discussionEvents(sessionFor(instructor), submission, request));
  const desk = statesOf(await attemptEvents(sessionFor(learner), attempt, request));
  expect(await page.next()).toMatchObject({ conversations: [] });
  expect(await desk.next()).not.toHaveProperty('unread');
  await write(learner, 'Why?');
  expect(await page.next()).toMatchObject({ conversations: [{ waiting: true }] });
  await write(instructor, 'Because.');
  expect(await desk.next()).toMatchObject({ unread: [{ submission, opening: 'Because.' }] });
  const watched = statesOf(await attemptEvents(sessionFor(instructor), attempt, request));
  expect(await watched.next()).not.toHaveProperty('unread');
  await Promise.all([page.close(), desk.close(), watched.close()]);
});
