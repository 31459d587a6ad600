import { expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { seesAllWork } from '#domain/work/access/sharing.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { receiveExplanation } from '#server/work/writing/standalone-texts.ts';
import { answerSharing, listPlaces, selectOptionalQuestion } from './agreement.ts';
import { archiveCohort, makeCohort } from './cohorts.ts';
import { appointInstructor, joinCohort, leaveCohort } from './members.ts';

withServerDatabase();

const joinedAt = new Date('2026-03-01T10:00:00Z');
const agreedAt = new Date('2026-04-01T10:00:00Z');
const refused = (message: string) => ({ kind: 'refused', message: expect.stringContaining(message) as string });

interface Class {
  id: string;
  code: string;
  instructor: Actor;
  learner: Actor;
}

/**
 * A cohort whose instructor is not an operator. Its learner joined back when instructors saw only prose and the open
 * attempt.
 */
async function earlierMember(): Promise<Class> {
  const operator = await someActor(true);
  const instructor = await someActor();
  const learner = await someActor();
  const made = await makeCohort(operator, 'Autumn');
  if (made.kind !== 'done') throw new Error(made.message);
  const { id } = made;
  await appointInstructor(operator, id, instructor.email);
  await database().membership.create({ data: { cohortId: id, accountId: learner.id, role: 'learner', joinedAt } });
  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id } });
  return { id, code: joinCode, instructor, learner };
}

it('a member who joined before sharing existed is asked, and shares nothing until they agree', async () => {
  const { id, instructor, learner } = await earlierMember();
  expect(await selectOptionalQuestion(learner)).toEqual({ id, name: 'Autumn', shares: false });
  expect(await listPlaces(learner)).toMatchObject([
    { id, kind: 'keeps', since: joinedAt, asked: false, instructors: ['Somebody', 'Somebody'] },
  ]);
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(false);
});

it('a learner who agrees shares their work, and is not asked again', async () => {
  const { id, instructor, learner } = await earlierMember();
  expect(await withClock(agreedAt, () => answerSharing(learner, id, true))).toEqual({ kind: 'done' });
  expect(await selectOptionalQuestion(learner)).toBeNull();
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(true);
  await answerSharing(learner, id, true);
  expect(await listPlaces(learner)).toMatchObject([{ kind: 'shares', since: agreedAt }]);
  expect(await answerSharing(learner, id, false)).toEqual(refused('You’ve already agreed.'));
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(true);
});

it('a learner who says “not now” is not asked again, and can agree later', async () => {
  const { id, instructor, learner } = await earlierMember();
  expect(await answerSharing(learner, id, false)).toEqual({ kind: 'done' });
  expect(await selectOptionalQuestion(learner)).toBeNull();
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(false);
  expect(await listPlaces(learner)).toMatchObject([{ kind: 'keeps', asked: true }]);
  await answerSharing(learner, id, true);
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(true);
});

it('rejoining counts as agreement, because the join page lists what is shared', async () => {
  const { id, code, instructor, learner } = await earlierMember();
  await answerSharing(learner, id, false);
  await leaveCohort(learner, id);
  expect(await selectOptionalQuestion(learner)).toBeNull();
  expect(await answerSharing(learner, id, true)).toEqual(refused('You aren’t a learner'));
  expect(await listPlaces(learner)).toEqual([]);
  await joinCohort(learner, code);
  expect(await listPlaces(learner)).toMatchObject([{ kind: 'shares' }]);
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(true);
  await leaveCohort(learner, id);
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(false);
});

it('a learner’s list of cohorts keeps one that they left after submitting a text', async () => {
  const { id, learner } = await earlierMember();
  const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
  expect(await receiveExplanation(learner, { kata: 'raft-election', sentence })).toMatchObject({ kind: 'accepted' });
  await leaveCohort(learner, id);
  expect(await listPlaces(learner)).toMatchObject([{ id, kind: 'left' }]);
});

it('a learner who becomes an instructor is neither asked to share nor shown', async () => {
  const { id, instructor, learner } = await earlierMember();
  await appointInstructor(instructor, id, learner.email);
  expect(await selectOptionalQuestion(learner)).toBeNull();
  expect(await answerSharing(learner, id, true)).toEqual(refused('You aren’t a learner'));
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(false);
  expect(await listPlaces(learner)).toMatchObject([{ kind: 'instructs' }]);
});

it('nobody is asked to share with an archived cohort, whose instructors see no work', async () => {
  const { id, code, instructor } = await earlierMember();
  const learner = await someActor();
  await joinCohort(learner, code);
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(true);
  await archiveCohort(instructor, id, true);
  expect(await seesAllWork(asViewer(instructor), learner.id)).toBe(false);
  expect(await selectOptionalQuestion(learner)).toBeNull();
  expect(await answerSharing(learner, id, true)).toEqual(refused('This cohort is archived'));
  expect(await listPlaces(learner)).toMatchObject([{ kind: 'archived' }]);
});

it('a learner who agrees in one cohort shares nothing with another', async () => {
  const { id, learner } = await earlierMember();
  const other = await earlierMember();
  await database().membership.create({ data: { cohortId: other.id, accountId: learner.id, role: 'learner' } });
  expect(await selectOptionalQuestion(learner)).toMatchObject({ id });
  await answerSharing(learner, id, true);
  expect(await seesAllWork(asViewer(other.instructor), learner.id)).toBe(false);
  expect(await selectOptionalQuestion(learner)).toMatchObject({ id: other.id });
});
