import { expect, it } from 'vitest';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { makeCohort } from '#server/cohorts/cohort/cohorts.ts';
import { appointInstructor, joinCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectInstallationSteps } from '../installation/first-steps.ts';
import { selectFirstSteps } from './first-steps.ts';

withServerDatabase();

it('the first-steps checklists follow the set-up of an installation and a cohort', async () => {
  const operator = await someActor(true);
  const colleague = await someActor();
  const learner = await someActor();
  const steps = () => selectInstallationSteps(operator);
  expect(await steps()).toMatchObject({ cohort: null, hasInstructors: false, reports: 0, isOpen: false });
  expect(await selectInstallationSteps(colleague)).toBeNull();

  const made = await makeCohort(operator, 'Autumn', 'America/New_York');
  if (made.kind !== 'done') throw new Error(made.message);
  const { id } = made;
  expect(await steps()).toMatchObject({ cohort: id, hasInstructors: false });
  expect(await selectFirstSteps(id)).toEqual({
    timeZone: 'America/New_York',
    course: null,
    invited: 0,
    joined: 0,
    tried: false,
  });

  await database().publisherText.create({
    data: { incident: 'github-2018-10-21', text: Buffer.from('A report'), importedAt: new Date() },
  });
  expect(await steps()).toMatchObject({ reports: 1 });

  const former = { cohortId: id, accountId: learner.id, role: 'instructor', leftAt: new Date(0) } as const;
  await database().membership.create({ data: former });
  await someAttempt(database(), learner.id);
  expect(await steps()).toMatchObject({ hasInstructors: false });
  expect(await selectFirstSteps(id)).toMatchObject({ tried: false });

  await appointInstructor(operator, id, colleague.email);
  expect(await steps()).toMatchObject({ hasInstructors: true });
  await database().assignment.updateMany({
    where: { cohortId: id, kata: 'raft-election' },
    data: { due: '2027-02-12T23:59' },
  });
  await someAttempt(database(), colleague.id);
  expect(await selectFirstSteps(id)).toMatchObject({ course: { assignments: 4, dated: 1 }, tried: true });

  await database().assignment.deleteMany({ where: { cohortId: id } });
  expect(await selectFirstSteps(id)).toMatchObject({ course: null });

  const { joinCode } = await database().cohort.findUniqueOrThrow({ where: { id } });
  await joinCohort(learner, joinCode);
  expect(await steps()).toBeNull();
});
