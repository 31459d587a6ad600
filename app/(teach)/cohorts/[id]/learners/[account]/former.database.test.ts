/** Ben joins and leaves during one attempt, so it holds work from before, during and after his membership. */
import { beforeAll, expect, it, vi } from 'vitest';
import SubmissionPage from '#app/(learn)/submissions/[id]/page.tsx';
import { atWork, fail, minutesAgo, readThen } from '#app/(teach)/testing/work.ts';
import { withClock } from '#domain/clock.ts';
import type { Seen } from '#domain/work/access/reader.ts';
import { visibilityOfAttempt, type WritingHead } from '#domain/work/access/visibility.ts';
import { selectSurroundings } from '#domain/work/history/surroundings.ts';
import { selectOptionalSubmission, selectOptionalSubmissionName } from '#domain/work/submission/submission.ts';
import { selectArgumentCode } from '#domain/work/writing/argument-code.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { addLearner, leaveCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { clientOf } from '#server/entrances/api/testing/client.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectOptionalExport } from '#server/summaries/export/select-export.ts';
import { etcd, explain, pass, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { listAbsences } from '#server/summaries/learner/sheet.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { earlierVersions } from '#server/work/review/testing/classroom.ts';
import { jobEvents } from '#server/work/submission/events.ts';
import { selectOptionalWriting } from '#server/work/writing/queries.ts';
import LearnerPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

let term: Awaited<ReturnType<typeof someTerm>>;
let instructor: Actor;
let ben: Actor;
let attemptId: string;
/** Ids, oldest first. */
let submissions: string[];
let kept: string[];
let texts: string[];

const idsOf = (rows: readonly { id: string }[]): string[] => rows.map(({ id }) => id);
const leave = (learner: Actor, minutes: number) =>
  withClock(minutesAgo(minutes), () => leaveCohort(learner, term.cohortId));

beforeAll(async () => {
  term = await someTerm();
  instructor = term.instructor;
  ben = await term.member('Ben', { joinedAt: minutesAgo(8), gradesStaySince: minutesAgo(8) });
  attemptId = await atWork(ben, 10);
  await fail(ben, attemptId, 5);
  const own = { where: { accountId: ben.id }, orderBy: { createdAt: 'asc' } } as const;
  kept = idsOf(await database().submission.findMany(own)).slice(1, 3);
  await leave(ben, 6);
  await pass(ben, etcd, minutesAgo(60).toISOString());
  await pass(ben, 'logical-clocks', minutesAgo(7).toISOString());
  for (const minutes of [9, 7, 5]) await explain(ben, minutesAgo(minutes).toISOString());
  await database().hintUse.create({ data: { attemptId, hint: 1, openedAt: minutesAgo(5) } });
  await database().attempt.update({ where: { id: attemptId }, data: { endedAt: minutesAgo(4), end: 'handed_in' } });
  submissions = idsOf(await database().submission.findMany(own));
  texts = idsOf(await database().writing.findMany(own));
});

const pageOf = ({ id }: Actor) => readThen(LearnerPage, instructor, { params: { id: term.cohortId, account: id } });

type Opening = (reader: Actor, id: string) => Promise<unknown>;

async function opened(open: Opening, reader: Actor, ids = submissions): Promise<string[]> {
  const answers = await Promise.all(ids.map((id) => open(reader, id)));
  return ids.filter((_, index) => answers[index]);
}

const streams: Opening = async (reader, id) => {
  const response = await jobEvents(sessionFor(reader), 'submission', id, new Request('http://127.0.0.1/'));
  await response.text();
  return response.ok;
};

async function exported(file: string): Promise<unknown> {
  return new Response((await selectOptionalExport(instructor, term.cohortId, file))!.body).json();
}

it.each<[string, Opening]>([
  ['source and verdict', (reader, id) => selectOptionalSubmission(asViewer(reader), id)],
  ['title', (reader, id) => selectOptionalSubmissionName(asViewer(reader), id)],
  ['stream', streams],
])('only managers get a former learner’s %s, and only for the course’s katas while a member', async (_what, open) => {
  expect(await opened(open, instructor)).toEqual(kept);
  expect(await opened(open, await someActor(true))).toEqual(kept);
  expect(await opened(open, (await someTerm()).instructor)).toEqual([]);
  expect(await opened(open, await term.member('Classmate'))).toEqual([]);
});

it('a former learner’s page has their points, and links only to the kept work', async () => {
  const page = await pageOf(ben);
  expect(page.text).toMatch(/Left .*5 of 25 points/);
  expect(page.targets.filter((href) => /^.(submissions|attempts|writings)[/]/.test(href))).toEqual([
    ...kept.toReversed().map((id) => `/submissions/${id}`),
    `/writings/${texts[1]}`,
  ]);
  expect(page.text).not.toMatch(/clocks|More time|Hints|Not shared/i);
});

it('a kept submission leads neither to its attempt nor to the other submissions in it', async () => {
  expect(await visibilityOfAttempt(asViewer(instructor), attemptId)).toEqual({ kind: 'unknown' });
  const page = await readThen(SubmissionPage, instructor, { params: { id: kept[0]! } });
  expect(page.facts()).toMatchObject({ Learner: 'Ben' });
  expect(page.targets.join()).not.toContain('/attempts');
  const first = await selectOptionalSubmission(asViewer(instructor), kept[0]!);
  expect(await selectSurroundings(asViewer(instructor), first!)).toMatchObject({
    previous: null,
    others: [{ id: kept[1] }],
  });
  const argument = { accountId: ben.id, kind: 'argument', attemptId } as Seen<WritingHead>;
  expect(await selectArgumentCode(asViewer(instructor), argument)).toMatchObject({ submission: kept[1] });
});

it('a kept text leads to no version from outside the membership', async () => {
  for (const reader of [instructor, await someActor(true)]) {
    expect(await opened(selectOptionalWriting, reader, texts)).toEqual([texts[1]]);
    expect(await selectOptionalWriting(reader, texts[1]!)).toMatchObject({ followedBy: null });
    expect(await earlierVersions(reader, { id: texts[1]! })).toEqual([]);
  }
});

it('the API and the exports show the attempt as it stood when the learner left', async () => {
  const { body } = await (await clientOf(instructor, 'read')).ask(`/submissions?account=${ben.id}`);
  expect(idsOf(body.items)).toEqual(kept.toReversed());
  expect(await exported('submissions.json')).toMatchObject(kept.map((id) => ({ submission_id: id })));
  expect(await exported('attempts.json')).toMatchObject([
    { submissions: 2, hints_opened: 0, end: 'open', ended_at: null },
  ]);
  expect(JSON.stringify(await exported('matrix.json'))).not.toContain(ben.id);
});

it('a learner’s page says that they are on the earlier terms, or that they left and rejoined', async () => {
  const cy = await term.member('Cy', { gradesStaySince: null });
  expect((await pageOf(cy)).text).toContain('On the earlier terms');
  await leave(cy, 3);
  await withClock(minutesAgo(2), () => addLearner(database(), term.cohortId, cy));
  const { text } = await pageOf(cy);
  expect(text).toContain('and rejoined');
  const place = await selectOptionalPlace(instructor, term.cohortId, cy.id);
  expect(await listAbsences(place!)).toEqual([{ leftAt: minutesAgo(3), rejoinedAt: minutesAgo(2) }]);
  expect(text).not.toContain('earlier terms');
});

it.each([
  ['on the earlier terms', { gradesStaySince: null }, null],
  ['in an archived cohort', { gradesStaySince: minutesAgo(9) }, minutesAgo(0)],
])('no code stays %s', async (_where, terms, archivedAt) => {
  const { cohortId, member, instructor: reader } = await someTerm();
  const leaver = await member('Di', { ...terms, leftAt: minutesAgo(1) });
  const id = await fail(leaver, await atWork(leaver, 10), 1);
  await database().cohort.update({ where: { id: cohortId }, data: { archivedAt } });
  expect(await selectOptionalSubmission(asViewer(reader), id)).toBeNull();
  expect(await new Response((await selectOptionalExport(reader, cohortId, 'submissions.json'))!.body).json()).toEqual(
    [],
  );
});
