/** Tries each change as every kind of member, and on every kind of member. */
import { beforeAll, expect, it } from 'vitest';
import { isStillOperator } from '#domain/account/operators.ts';
import { linkRows } from '#domain/cohort/link-rows.ts';
import { answerSharing } from '#server/cohorts/cohort/agreement.ts';
import { renameCohort } from '#server/cohorts/cohort/cohorts.ts';
import { findAppointee } from '#server/cohorts/cohort/members.ts';
import { setExtraTime } from '#server/cohorts/extra-time/extra-time.ts';
import { selectOptionalCohortIncidents } from '#server/cohorts/incident/choice.ts';
import { database } from '#server/database.ts';
import { mayAskForErasure } from '#server/people/erasure/requests.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { setWindow } from '#server/summaries/other-window/windows.ts';
import { listOperatorNames } from '#server/summaries/own-data/download.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { writeNotice } from '#server/work/announcement/announcements.ts';
import { grant } from '#server/work/attempt/grant.ts';
import { acceptExplanations } from '#server/work/review/explanations.ts';
import { keepRemark } from '#server/work/review/saved-remarks.ts';
import { writtenBy } from '#server/work/review/testing/classroom.ts';
import { longAgo, someCast, whoOf, type Cast, type Name, type Person, type Question } from './testing/cast.ts';

withServerDatabase();

let cast: Cast;
let cohort: string;

beforeAll(async () => {
  cast = await someCast();
  cohort = cast.cohort;
});

const leaders: Name[] = ['instructor', 'operator'];
const managers: Name[] = ['assistant', ...leaders];
const learners: Name[] = ['learner', 'private learner'];

const extend = (by: Person, { id }: Person) => setExtraTime(by, { cohort, account: id, percent: 25, minutes: 0 });
const adjust = (by: Person) => adjustAs(by, cohort, [cast.learner], { points: '1' });
const postpone = (by: Person, { id }: Person) =>
  setWindow(by, {
    cohort,
    assignment: 'raft-election',
    for: { account: id },
    opens: null,
    due: '2027-02-12T23:59',
    closes: null,
  });
const addMinute = (by: Person, { attempt }: Person) => grant(by, { attempt, minutes: 1 });
const accept = (by: Person, { writing }: Person) => acceptExplanations(by, { shown: [{ writing, seen: null }] });

it.each<[string, Question, Name[]]>([
  ['rename a cohort', (one) => renameCohort(one, cohort, one.name), leaders],
  ['post a notice', (one) => writeNotice(one, { cohort, text: one.name }), managers],
  ['look up an appointee', (one) => findAppointee(one, cohort, cast.learner.email), leaders],
  ['give extra time', (one) => extend(one, cast.learner), managers],
  ['get extra time', (one) => extend(cast.operator, one), learners],
  ['adjust a grade', adjust, managers],
  ['give other dates', (one) => postpone(one, cast.learner), managers],
  ['get a due time of their own', (one) => postpone(cast.operator, one), ['graded leaver', ...learners]],
  ['grant minutes', (one) => addMinute(one, cast.learner), managers],
  ['get minutes from an instructor', (one) => addMinute(cast.instructor, one), learners],
  ['accept an explanation', (one) => accept(one, cast.learner), ['assistant', 'instructor']],
  ['have an explanation accepted', (one) => accept(cast.instructor, one), learners],
  ['save a remark', (one) => keepRemark(one, { text: 'Why?' }), ['assistant', 'instructor', 'other instructor']],
  ['agree to share', (one) => answerSharing(one, cohort, true), learners],
])('only the right people can %s', async (_what, change, expected) => {
  expect(await whoOf(cast, change)).toEqual(expected);
});

it('an instructor neither reviews a colleague nor grants them minutes', async () => {
  const colleague = cast['removed instructor'];
  expect(await accept(cast.instructor, colleague)).toMatchObject({ kind: 'refused' });
  expect(await addMinute(cast.instructor, colleague)).toMatchObject({ kind: 'refused' });
});

it('a removed operator no longer counts as one', async () => {
  const { id } = await someActor(true);
  await database().account.update({ where: { id }, data: { removedAt: longAgo } });
  expect(await isStillOperator(database(), id)).toBe(false);
  expect(await listOperatorNames()).toEqual(['operator']);
  expect(await mayAskForErasure(cast.operator)).toMatchObject({ kind: 'denied' });
});

it('an incident counts only the analyses of current learners', async () => {
  const incident = 'github-2018-10-21';
  for (const one of cast.everyone) await writtenBy(one, { kind: 'analysis', incident, attemptId: one.attempt });
  const { choices } = (await selectOptionalCohortIncidents(cast.instructor, cohort))!;
  expect(choices.filter(({ analysedBy }) => analysedBy > 0)).toMatchObject([{ slug: incident, analysedBy: 2 }]);
});

it('only a current learner gets the roster’s row with their address', async () => {
  await database().account.updateMany({ data: { emailConfirmedAt: longAgo } });
  await database().invitation.createMany({
    data: cast.everyone.map(({ id, name, email }) => ({ cohortId: cohort, name, email, code: id, invitedAt: longAgo })),
  });
  await linkRows(database(), { cohortId: cohort });
  expect(await whoOf(cast, ({ id }) => database().invitation.findMany({ where: { accountId: id } }))).toEqual(learners);
});

it('nobody reviews, adjusts or announces in an archived cohort', async ({ onTestFinished }) => {
  const archive = async (archivedAt: Date | null) => {
    await database().cohort.update({ where: { id: cohort }, data: { archivedAt } });
  };
  await archive(longAgo);
  onTestFinished(() => archive(null));
  expect(await whoOf(cast, (one) => accept(one, cast.learner))).toEqual([]);
  expect(await whoOf(cast, adjust)).toEqual([]);
  expect(await whoOf(cast, (one) => postpone(one, cast.learner))).toEqual([]);
  expect(await whoOf(cast, (one) => writeNotice(one, { cohort, text: 'Hello' }))).toEqual([]);
});
