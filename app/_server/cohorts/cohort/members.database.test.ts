import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, someConfirmedActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalCohortChanges } from '../change/queries.ts';
import { archiveCohort, makeCohort, renameCohort, replaceJoinCode } from './cohorts.ts';
import { appointInstructor, dismissMember, findAppointee, joinCohort, leaveCohort, stepDown } from './members.ts';
import { pageCohorts, selectOptionalCohort } from './queries.ts';
import { placeIn, roleIn } from './roles.ts';

withServerDatabase();

const done = { kind: 'done' };
const refused = (message: string) => ({ kind: 'refused', message: expect.stringContaining(message) as string });

interface Class {
  id: string;
  operator: Actor;
  instructor: Actor;
  learner: Actor;
}

const joinCodeOf = async (id: string) => (await database().cohort.findUniqueOrThrow({ where: { id } })).joinCode;
const remove = ({ id }: Actor) => database().account.update({ where: { id }, data: { removedAt: new Date() } });

/** A cohort with an instructor who is not an operator, the operator who created it, and a learner. */
async function someClass(): Promise<Class> {
  const operator = await someActor(true);
  const instructor = await someActor();
  const learner = await someActor();
  const made = await makeCohort(operator, 'Autumn', 'Europe/Amsterdam');
  if (made.kind !== 'done') throw new Error(made.message);
  await appointInstructor(operator, made.id, instructor.email);
  await joinCohort(learner, await joinCodeOf(made.id));
  return { id: made.id, operator, instructor, learner };
}

describe('an instructor', () => {
  it('an instructor sees who owns an email before appointing them', async () => {
    const { id, instructor, learner } = await someClass();
    const { createdAt } = await database().account.findUniqueOrThrow({ where: { id: learner.id } });
    expect(await findAppointee(instructor, id, learner.email)).toEqual({
      kind: 'done',
      appointee: { name: 'Somebody', email: learner.email, confirmed: false, since: createdAt, learnsHere: true },
    });
    expect(await findAppointee(instructor, id, 'nobody@example.test')).toEqual(refused('No account uses this email'));
    expect(await findAppointee(instructor, id, instructor.email)).toEqual(refused('is already an instructor'));
    expect(await findAppointee(learner, id, instructor.email)).toEqual(refused('Cohort not found'));
  });

  it('a site that sends mail appoints only a confirmed address or an operator', async () => {
    const { id, instructor, learner } = await someClass();
    vi.stubEnv('DOJO_MAIL_SERVER', '127.0.0.1, port 25');
    onTestFinished(() => void vi.unstubAllEnvs());
    for (const step of [findAppointee, appointInstructor])
      expect(await step(instructor, id, learner.email)).toEqual(refused('isn’t confirmed'));
    expect(await selectOptionalCohort(learner, id)).toBeNull();
    for (const { email } of [await someConfirmedActor(), await someActor(true)])
      expect(await appointInstructor(instructor, id, email)).toEqual(done);
  });

  it('an instructor can step down, unless they are the only one', async () => {
    const { id, operator, instructor } = await someClass();
    expect(await stepDown(instructor, id)).toEqual(done);
    expect(await selectOptionalCohort(instructor, id)).toBeNull();
    expect(await stepDown(operator, id)).toEqual(refused('only instructor'));
  });

  it('one instructor remains if two step down at the same moment', async () => {
    const { id, operator, instructor } = await someClass();
    const both = await Promise.all([stepDown(instructor, id), stepDown(operator, id)]);
    expect(both.map(({ kind }) => kind).toSorted()).toEqual(['done', 'refused']);
  });

  it('a dismissed learner needs the current join code to return', async () => {
    const { id, instructor, learner } = await someClass();
    const code = await joinCodeOf(id);
    expect(await dismissMember(instructor, id, learner.id)).toEqual(done);
    expect(await dismissMember(instructor, id, learner.id)).toEqual(refused('no longer in this cohort'));
    expect(await replaceJoinCode(instructor, id)).toEqual(done);
    expect(await joinCohort(learner, code)).toEqual(refused('join code isn’t valid'));
    expect(await joinCohort(learner, await joinCodeOf(id))).toMatchObject(done);
  });

  it('an instructor can dismiss a colleague, but not themselves or another cohort’s members', async () => {
    const { id, operator, instructor, learner } = await someClass();
    expect(await dismissMember(instructor, id, instructor.id)).toEqual(refused('step down'));
    expect(await dismissMember(learner, id, instructor.id)).toEqual(refused('Cohort not found'));
    expect(await dismissMember((await someClass()).instructor, id, learner.id)).toEqual(refused('Cohort not found'));
    expect(await dismissMember(instructor, id, operator.id)).toEqual(done);
  });
});

describe('an assistant', () => {
  /** Its instructor is the only one, because the operator has left. */
  async function someAssisted() {
    const { id, operator, instructor, learner } = await someClass();
    const assistant = await someActor();
    await appointInstructor(instructor, id, assistant.email, true);
    await stepDown(operator, id);
    return { id, operator, instructor, learner, assistant };
  }

  it('an assistant dismisses learners, but changes no staff and creates no cohort', async () => {
    const { id, instructor, learner, assistant } = await someAssisted();
    expect(await selectOptionalCohort(assistant, id)).toMatchObject({ assistant: true, leads: false });
    expect(await pageCohorts(assistant, { after: undefined, take: 9 })).toMatchObject([
      { role: 'instructor', assistant: true },
    ]);
    expect(await dismissMember(assistant, id, instructor.id)).toEqual(refused('An assistant can’t'));
    expect(await appointInstructor(assistant, id, assistant.email)).toEqual(refused('An assistant can’t'));
    expect(await makeCohort(assistant, 'Mine')).toEqual(refused('Only an instructor'));
    expect(await dismissMember(assistant, id, learner.id)).toEqual(done);
  });

  it('an assistant does not replace the last instructor, even if two act at once', async () => {
    const { id, operator, instructor, assistant } = await someAssisted();
    expect(await stepDown(instructor, id)).toEqual(refused('only instructor'));
    expect(await dismissMember(operator, id, instructor.id)).toEqual(refused('only instructor'));
    expect(await appointInstructor(operator, id, instructor.email, true)).toEqual(refused('only instructor'));
    expect(await appointInstructor(instructor, id, assistant.email)).toEqual(done);
    const both = await Promise.all([appointInstructor(operator, id, assistant.email, true), stepDown(instructor, id)]);
    expect(both.map(({ kind }) => kind).toSorted()).toEqual(['done', 'refused']);
  });

  it('an assistant who steps down returns without the mark, and the log shows each role once', async () => {
    const { id, instructor, assistant } = await someAssisted();
    expect(await stepDown(assistant, id)).toEqual(done);
    await joinCohort(assistant, await joinCodeOf(id));
    expect(await placeIn(id, assistant.id)).toEqual({ role: 'learner', assistant: false });
    await appointInstructor(instructor, id, assistant.email, true);
    await appointInstructor(instructor, id, assistant.email, true);
    await dismissMember(instructor, id, assistant.id);
    await appointInstructor(instructor, id, assistant.email);
    expect(await placeIn(id, assistant.id)).toEqual({ role: 'instructor', assistant: false });
    const where = { kind: 'instructor-appointed', aboutId: assistant.id };
    const logged = await database().change.findMany({ where, orderBy: { id: 'asc' } });
    expect(logged.map(({ detail }) => detail)).toEqual([
      { assistant: true },
      { assistant: true },
      { assistant: false },
    ]);
  });
});

it('a cohort’s managers see each change in its log', async () => {
  const { id, operator, instructor, learner } = await someClass();
  await renameCohort(instructor, id, 'Autumn 2026');
  await renameCohort(instructor, id, 'Autumn 2026');
  await archiveCohort(instructor, id, true);
  await archiveCohort(instructor, id, false);
  await dismissMember(operator, id, learner.id);
  const found = await selectOptionalCohortChanges(instructor, id);
  expect(found!.page.changes.map(({ kind }) => kind)).toEqual([
    'learner-dismissed',
    'cohort-restored',
    'cohort-archived',
    'cohort-renamed',
    'instructor-appointed',
    'cohort-made',
  ]);
  expect(found!.page.changes[3]).toMatchObject({ by: 'Somebody', detail: { from: 'Autumn', to: 'Autumn 2026' } });
  expect(await selectOptionalCohortChanges(learner, id)).toBeNull();
});

it('a learner leaves only the cohort that they name, and only once', async () => {
  const { id, instructor, learner } = await someClass();
  const other = await someClass();
  await joinCohort(learner, await joinCodeOf(other.id));
  expect(await leaveCohort(learner, other.id)).toEqual(done);
  expect(await roleIn(id, learner.id)).toBe('learner');
  expect(await roleIn(other.id, other.learner.id)).toBe('learner');
  expect(await leaveCohort(learner, other.id)).toEqual(refused('aren’t in this cohort'));
  expect(await leaveCohort(instructor, id)).toEqual(refused('aren’t in this cohort'));
});

it('a dismissed instructor returns as a learner by the join code, and as an instructor by appointment', async () => {
  const { id, operator, instructor } = await someClass();
  const code = await joinCodeOf(id);
  expect(await joinCohort(instructor, code)).toEqual(refused('You’re an instructor'));
  await dismissMember(operator, id, instructor.id);
  await joinCohort(instructor, code);
  expect(await roleIn(id, instructor.id)).toBe('learner');
  await leaveCohort(instructor, id);
  await appointInstructor(operator, id, instructor.email);
  expect(await roleIn(id, instructor.id)).toBe('instructor');
});

it('nobody joins an archived cohort, and nobody appoints a removed account', async () => {
  const { id, operator, learner } = await someClass();
  await remove(learner);
  expect(await appointInstructor(operator, id, learner.email)).toEqual(refused('No account uses this email'));
  await archiveCohort(operator, id, true);
  expect(await joinCohort(await someActor(), await joinCodeOf(id))).toEqual(refused('join code isn’t valid'));
});

it('a cohort keeps its last instructor who can sign in', async () => {
  const { id, operator, instructor, learner } = await someClass();
  await remove(operator);
  expect(await stepDown(instructor, id)).toEqual(refused('only instructor'));
  expect(await dismissMember(await someActor(true), id, instructor.id)).toEqual(refused('only instructor'));
  expect(await dismissMember(instructor, id, operator.id)).toEqual(done);
  expect(await dismissMember(instructor, id, learner.id)).toEqual(done);
});
