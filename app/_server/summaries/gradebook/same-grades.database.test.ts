// @slow
/** The gradebook, the cohort's page, a learner's page and their home must agree, for any history. */
import { beforeAll, expect, test } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Lateness } from '#content/course/window.ts';
import { totalOf } from '#content/course/points.ts';
import { requiredKatas } from '#content/standing/required-katas.ts';
import { minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { randomOf } from '#grader/sim/random.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { NextDate } from '#server/cohorts/assignment/next-date.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { now, someAttempt, someWriting } from '#server/work/standing/testing/random-history.ts';
import { selectOptionalBoard } from '../board/select-board.ts';
import { selectLearnerSheet } from '../learner/sheet.ts';
import { isGraded } from './gradebook.ts';
import { selectGradebook } from './select-gradebook.ts';

withServerDatabase();

const random = randomOf(7303);
const katas = [...requiredKatas, 'election-on-etcd'];
const incidents = ['github-2018-10-21', 'roblox-2021-10-28', 'gitlab-2017-01-31'];
const daysAgo = (days: number) => new Date(now.getTime() - days * 24 * 60 * minuteMs);

let instructor: Actor;
const learners: Actor[] = [];

beforeAll(async () => {
  instructor = await someActor();
  for (let each = 0; each < 10; each++) learners.push(await someLearner());
});

async function someLearner(): Promise<Actor> {
  const learner = await someActor();
  const accountId = learner.id;
  for (const kata of katas) {
    for (let number = 1; number <= 8; number++) await someAttempt(accountId, kata, number, instructor.id);
    for (let versions = findKata(kata)!.explanation ? random.below(4) : 0; versions > 0; versions--) {
      const createdAt = daysAgo(random.between(5, 40));
      await someWriting({ accountId, kind: 'explanation', kata, words: 6, createdAt }, instructor.id);
    }
  }
  const own = { where: { accountId }, select: { id: true }, orderBy: { id: 'asc' } } as const;
  const inPython = (await database().submission.findMany(own)).filter(() => random.chance(0.3));
  await database().submission.updateMany({ where: { OR: inPython }, data: { language: 'python' } });
  const third = { where: { accountId, incident: { not: null } }, data: { incident: incidents[2] } };
  const number = { in: [random.between(1, 4), random.between(5, 8)] };
  await database().writing.updateMany({ ...third, where: { ...third.where, attempt: { number } } });
  await database().attempt.updateMany({ ...third, where: { ...third.where, number } });
  return learner;
}

/** Moves the learners to a new cohort, with a random course and random excuses. */
async function someCohort(): Promise<string> {
  await database().cohort.updateMany({
    where: { memberships: { some: { accountId: instructor.id } } },
    data: { archivedAt: now },
  });
  const assignments = katas.map((kata, index): Prisma.AssignmentCreateWithoutCohortInput => {
    const due = daysAgo(random.between(8, 30)).toISOString().slice(0, 16);
    return { kata, isSet: index > 2 || random.chance(0.8), points: 2 ** index, due };
  });
  const members = learners.map(({ id }) => ({ accountId: id, role: 'learner' as const, sharesSince: now }));
  const excuses = learners.map(({ id }) => ({ accountId: id, assignment: random.pick(katas), excusedAt: now }));
  const { id } = await database().cohort.create({
    data: {
      name: 'A course',
      joinCode: crypto.randomUUID(),
      timeZone: random.pick(['UTC', 'Asia/Kolkata']),
      languages: random.pick([[], ['typescript']]),
      incidents: random.pick([[], [], incidents.slice(1)]),
      assignments: { create: assignments },
      excuses: { create: excuses },
      memberships: { create: [{ accountId: instructor.id, role: 'instructor' }, ...members] },
    },
  });
  return id;
}

async function gradesIn(cohortId: string) {
  const found = await selectGradebook(instructor, cohortId);
  if (found.kind === 'refused') throw new Error(found.message);
  return new Map(found.gradebook.rows.filter(isGraded).map(({ email, grades }) => [email, grades]));
}

const onHome: Record<Lateness, NextDate['kind'] | undefined> = {
  'not-late': undefined,
  overdue: 'late',
  late: 'submitted-late',
  excused: 'excused',
};

test('every page shows the gradebook’s points and lateness', () =>
  withClock(now, async () => {
    const seen = new Set<string>();
    for (let each = 0; each < 4; each++) {
      const cohortId = await someCohort();
      const book = await gradesIn(cohortId);
      const board = (await selectOptionalBoard(instructor, cohortId))!;
      for (const learner of learners) {
        const grades = board.columns.map(({ hint }) => book.get(learner.email)!.find(({ title }) => title === hint)!);
        const { points: total, cells } = board.rows.find(({ id }) => id === learner.id)!.work!;
        const sheet = await selectLearnerSheet(
          instructor,
          (await selectOptionalPlace(instructor, cohortId, learner.id))!,
        );
        const { calendars, dates } = (await selectProgress(learner)).course;
        expect(sheet.course!.grades).toMatchObject(grades);
        expect([total, calendars[0]!.earned]).toEqual([totalOf(grades), totalOf(grades)]);
        for (const [index, { kata, state, lateness }] of grades.entries()) {
          const cell = cells[index]!;
          expect([cell.lateness, dates[kata]?.kind]).toEqual([lateness, onHome[lateness]]);
          expect(cell.state === 'met').toBe(state === 'met');
          if (state === 'in-review') expect(cell.state).toBe('in-review');
          seen.add(state).add(lateness);
        }
      }
    }
    // Five states, and four kinds of lateness.
    expect(seen.size).toBe(9);
  }));

test('no review changes who is late, or when they submitted', () =>
  withClock(now, async () => {
    const cohortId = await someCohort();
    await database().cohort.update({ where: { id: cohortId }, data: { incidents: [] } });
    const times = async () =>
      [...(await gradesIn(cohortId)).values()].flat().map(({ lateness, submittedMs }) => [lateness, submittedMs]);
    const reviewed = await times();
    const where = { writing: { accountId: { in: learners.map(({ id }) => id) } } };
    await database().review.updateMany({ where, data: { outcome: 'accepted', selfAssessed: false } });
    expect(await times()).toEqual(reviewed);
    await database().review.deleteMany({ where });
    expect(await times()).toEqual(reviewed);
  }));
