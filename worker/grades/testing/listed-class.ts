/** A course on a stand-in with a class list, its cohort, and what its people do. It is 10:00 at first. */
import { expect } from 'vitest';
import PeoplePage from '#app/(teach)/cohorts/[id]/people/page.tsx';
import CohortPage from '#app/(teach)/cohorts/[id]/page.tsx';
import SentGradesPage from '#app/(teach)/cohorts/[id]/platform/page.tsx';
import { minuteMs } from '#contract/time-units.ts';
import { type Dialect, shownIn } from '#domain/platform/testing/gradebook.ts';
import type { User } from '#domain/platform/testing/launch-claims.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { enrol } from '#server/cohorts/cohort/members.ts';
import { someCohort } from '#server/cohorts/incident/testing/own-incident.ts';
import { importRoster } from '#server/cohorts/roster/import-roster.ts';
import { listPeople } from '#server/cohorts/roster/queries.ts';
import { database } from '#server/database.ts';
import { click, firstClick, post, registeredPlatform } from '#server/entrances/lti/testing/journey.ts';
import { signInAs, storedCourse, whoIsIn } from '#server/entrances/lti/testing/journey.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { jar } from '#server/testing/browser.ts';
import { someActor } from '#server/testing/database.ts';
import { examMinute } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { startExam } from '#server/work/exam/start-exam.ts';
import { kata, timeFor } from './some-class.ts';

type Terms = Partial<Prisma.AssignmentUncheckedCreateInput>;

/** Open from 10:00 to 11:00. */
export const exam = { examMinutes: 30, opens: '2026-03-01T10:00', due: '2026-03-01T11:00' };

const pages = { cohort: CohortPage, people: PeoplePage, grades: SentGradesPage };

export async function listedClass(terms: Terms = {}, dialect?: Dialect, { grantsClassList = true } = {}) {
  const platform = Object.assign(await registeredPlatform(dialect), { grantsClassList });
  const taught = await someCohort();
  const { cohort, instructor } = taught;
  const { at, round } = timeFor(platform, examMinute(0));
  const title = 'Week 2';
  await database().assignment.create({ data: { cohortId: cohort, kata, title, points: 20, ...terms } });
  const { id, teacher, course, link } = await at(() => storedCourse(platform, taught));
  await at(() => click(platform, { user: teacher, course, link }));
  const people = () => listPeople(cohort);
  return {
    ...taught,
    id,
    platform,
    teacher,
    course,
    link,
    at,
    round,
    people,
    /** Lets the class list grow old, and reads it. */
    refresh: () => round(5 * minuteMs),
    shown: ({ sub }: User) => shownIn(link.column!, sub),
    rowOf: async (name: string) => (await people()).find((one) => one.name === name && one.invitation)!,
    /** Adds somebody to the platform's course, who has not clicked. */
    enrolled(name: string, over: Partial<User> = {}): User {
      const user = platform.addUser('Learner', { name, ...over });
      course.members.add(user);
      return user;
    },
    /** Their first click, in a new browser. It creates an account unless they bring one. */
    async arrive(user: User, account?: Actor): Promise<Actor> {
      expect(await at(() => firstClick(platform, { user, course, link }, account))).toMatch(/^\//);
      return (await at(whoIsIn))!;
    },
    /** A click in a new browser. */
    clickAfresh(user: User): Promise<string> {
      jar.clear();
      return at(() => click(platform, { user, course, link }));
    },
    /** Somebody who joined by the code before the course was linked. */
    async earlierMember(name: string, email?: string): Promise<Actor> {
      const actor = await someActor();
      const account = await database().account.update({ where: { id: actor.id }, data: { name, email } });
      await at(() => enrol(cohort, actor));
      return { ...actor, name, email: account.email };
    },
    /** Posts a form about the cohort and its course, as the instructor unless `by` says otherwise. */
    send: (action: Parameters<typeof post>[0], fields: object = {}, by = instructor) =>
      at(() => signInAs(by).then(() => post(action, { cohort, course: id, ...fields }))),
    async importFile(rows: { name: string; email: string; section?: string }[]) {
      const gone = (await people()).flatMap(({ invitation }) => invitation ?? []);
      const roster = { cohortId: cohort, rows: rows.map((row, index) => ({ ...row, row: index + 1 })), gone };
      expect(await at(() => importRoster(instructor.id, roster))).toMatchObject({ kind: 'done' });
    },
    giveDates: (section: string, dates: { opens?: string; due?: string; closes?: string }) =>
      database().otherWindow.create({ data: { cohortId: cohort, assignment: kata, section, ...dates } }),
    /** Returns "started", or the words of the refusal. */
    start: (learner: Actor): Promise<string> =>
      at(async () => {
        await signInAs(learner);
        const answer = await startExam((await whoIsIn())!, { cohort, title });
        return answer.kind === 'refused' ? answer.message : answer.kind;
      }),
    page: async (name: keyof typeof pages, reader = instructor) =>
      (await at(() => readPage(pages[name], reader, { params: { id: cohort } }))).text,
  };
}
