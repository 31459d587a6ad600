/** What instructors see of a learner's work, and that nobody else sees it. */
import { randomUUID } from 'node:crypto';
import { beforeAll, describe, expect, it } from 'vitest';
import { visibilityOfAttempt, visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import { selectSurroundings } from '#domain/work/history/surroundings.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { selectAttemptNews } from '#domain/work/summary/attempt-news.ts';
import { listWritings } from '#domain/work/writing/versions.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { listComparable, listDrafts, selectOptionalTimeline } from '#server/testing/history.ts';
import { noteHint } from '#server/work/attempt/requests.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';

withServerDatabase();

const kata = 'logical-clocks';
const source = Buffer.from('export class Process {}');
const measure = () => ({ added: 0, removed: 0 });

let learner: Actor;
let attempt: string;
let submission: string;
let writing: string;

beforeAll(async () => {
  learner = await someActor();
  const accountId = learner.id;
  const ended = { endedAt: new Date(), end: 'handed_in' } as const;
  attempt = (await someAttempt(database(), accountId, ended)).id;
  const work = { language: 'typescript', source };
  await database().draft.create({
    data: { ...work, attemptId: attempt, revision: 1, tab: randomUUID(), savedAt: new Date() },
  });
  const submit = (attemptId: string) => database().submission.create({ data: { ...work, accountId, kata, attemptId } });
  submission = (await submit(attempt)).id;
  await submit((await someAttempt(database(), accountId, ended)).id);
  const text = Buffer.from(JSON.stringify({ sentence: 'Clocks count what they know.' }));
  const about = { kind: 'explanation', kata, words: 5, complete: true, createdAt: new Date() } as const;
  writing = (await database().writing.create({ data: { ...about, accountId, text } })).id;
});

/** Creates an instructor for a cohort that `learner` is or was in, as `over` specifies. */
async function instructorOf(over: { archivedAt?: Date; leftAt?: Date; sharesSince?: null }): Promise<Actor> {
  const instructor = await someActor();
  const { archivedAt, ...place } = over;
  const learns = { accountId: learner.id, role: 'learner', sharesSince: new Date(), ...place } as const;
  await database().cohort.create({
    data: {
      name: 'Systems',
      joinCode: randomUUID(),
      archivedAt,
      memberships: { create: [{ accountId: instructor.id, role: 'instructor' }, learns] },
    },
  });
  return instructor;
}

/** Counts how many of the routes to the learner's code show it to this actor. */
async function seenBy(actor: Actor): Promise<{ shown: number; of: number }> {
  const answers = [
    (await visibilityOfAttempt(asViewer(actor), attempt)).kind === 'shown',
    (await visibilityOfSubmission(asViewer(actor), submission)).kind === 'shown',
    (await selectOptionalAttempt(asViewer(actor), attempt)) !== null,
    (await selectAttemptNews(asViewer(actor), attempt)) !== null,
    (await selectOptionalTimeline(actor, attempt, { measure })) !== null,
    (await listDrafts(asViewer(actor), attempt)).length === 1,
    (await selectOptionalDraft(asViewer(actor), attempt, 1)) !== null,
    (await listComparable(actor, attempt)).length === 1,
    (await selectOptionalSubmission(asViewer(actor), submission)) !== null,
    (await listSubmissions(asViewer(actor), { owner: learner.id, limit: 9 })).length === 2,
    (await listWritings(asViewer(actor), { owner: learner.id })).length === 1,
  ];
  return { shown: answers.filter(Boolean).length, of: answers.length };
}

const everything = { shown: 11, of: 11 };
const nothing = { shown: 0, of: 11 };

it('a learner sees their own work', async () => {
  expect(await seenBy(learner)).toEqual(everything);
});

it('instructors see the work that a learner shares in their open cohort', async () => {
  expect(await seenBy(await instructorOf({}))).toEqual(everything);
});

describe('people without access', () => {
  it.each([
    ['the instructor of an archived cohort', { archivedAt: new Date() }],
    ['the instructor of a cohort that they have left', { leftAt: new Date() }],
    ['the instructor of a cohort in which they do not share it', { sharesSince: null }],
  ])('a learner’s work is hidden from %s', async (_who, over) => {
    expect(await seenBy(await instructorOf(over))).toEqual(nothing);
  });

  it('a learner’s work is hidden from strangers, classmates and other cohorts’ instructors', async () => {
    expect(await seenBy(await someActor())).toEqual(nothing);
    const instructor = await someActor();
    const memberships = { create: { accountId: instructor.id, role: 'instructor' } } as const;
    await database().cohort.create({ data: { name: 'Others', joinCode: randomUUID(), memberships } });
    expect(await seenBy(instructor)).toEqual(nothing);
    const beside = await someActor();
    const { cohortId } = await database().membership.findFirstOrThrow({
      where: { accountId: learner.id, leftAt: null, sharesSince: { not: null }, cohort: { archivedAt: null } },
    });
    await database().membership.create({ data: { cohortId, accountId: beside.id, role: 'learner' } });
    expect(await seenBy(beside)).toEqual(nothing);
  });
});

it('an operator reads what is shared in any open cohort, texts included, and reviews nothing', async () => {
  const operator = await someActor(true);
  expect(await seenBy(operator)).toEqual(everything);
  expect(await selectOptionalWriting(operator, writing)).toMatchObject({ may: { review: false, selfAssess: false } });
});

it('a viewer of an attempt also sees the learner’s other attempts, and cannot work on it', async () => {
  const instructor = await instructorOf({});
  await database().submission.create({
    data: {
      accountId: instructor.id,
      kata,
      attemptId: (await someAttempt(database(), instructor.id)).id,
      language: 'typescript',
      source,
    },
  });
  const seen = (await selectOptionalSubmission(asViewer(instructor), submission))!;
  const { others } = await selectSurroundings(asViewer(instructor), seen);
  expect(others).toHaveLength(1);
  expect(others[0]!.attempt).not.toBe(attempt);
  expect((await noteHint(instructor, { attempt, hint: 1 })).kind).toBe('refused');
});

describe('an open attempt from memory', () => {
  const fromMemory = { mode: 'from_memory', endedAt: null } as const;

  it('a learner’s from-memory attempt hides their older work from them, but not from their instructor', async () => {
    const instructor = await instructorOf({});
    const { id } = await someAttempt(database(), learner.id, fromMemory);
    expect(await visibilityOfSubmission(asViewer(learner), submission)).toMatchObject({ kind: 'hidden' });
    expect(await visibilityOfSubmission(asViewer(instructor), submission)).toMatchObject({
      kind: 'shown',
      learner: { id: learner.id },
    });
    await database().attempt.delete({ where: { id } });
  });

  it('an instructor’s from-memory attempt hides learners’ work on the same kata', async () => {
    const instructor = await instructorOf({});
    await someAttempt(database(), instructor.id, fromMemory);
    expect(await visibilityOfAttempt(asViewer(instructor), attempt)).toMatchObject({ kind: 'hidden' });
    expect(await selectOptionalSubmission(asViewer(instructor), submission)).toBeNull();
    expect(await listSubmissions(asViewer(instructor), { owner: learner.id, limit: 9 })).toEqual([]);
  });
});
