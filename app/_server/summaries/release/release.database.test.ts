// @slow
/** What an exam on an own kata shows after the hall, and who decides that. */
import { expect, it, vi } from 'vitest';
import HomePage from '#app/(learn)/(home)/katas/page.tsx';
import KataPage from '#app/(learn)/katas/[slug]/page.tsx';
import PassedPage from '#app/(learn)/katas/[slug]/passed/page.tsx';
import SubmissionPage from '#app/(learn)/submissions/[id]/page.tsx';
import RoomPage from '#app/(teach)/cohorts/[id]/exams/[assignment]/page.tsx';
import { editorOf } from '#server/cohorts/assignment/testing/editor.ts';
import { copyCohort } from '#server/cohorts/cohort/copy-course.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { pass } from '#server/testing/stored-work.ts';
import { browserOf, refusal } from '#server/work/exam/testing/candidate.ts';
import { homework, title } from '#server/work/exam/testing/own-class.ts';
import { selectSolutions } from '#server/work/solution/queries.ts';
import { exportOwnData } from '../own-data/download.ts';
import { release } from './release.ts';
import { at, someFinal } from './testing/final.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const weeksLater = 30_000;
const archive = (id: string) => database().cohort.update({ where: { id }, data: { archivedAt: examMinute(99) } });

it('an instructor releases the verdicts and then practice, and can take both back', async () => {
  const { cohort, assignment: slug, learner, first, seen, release } = await someFinal();
  const page = async () => (await at(weeksLater, () => readPage(KataPage, learner, { params: { slug } }))).text;
  const practise = () => browserOf(learner, cohort, slug, title).submit(weeksLater, undefined);
  expect(await seen(weeksLater)).toBe('nothing');
  expect(await page()).toMatch(/when your instructor releases them.*0 of 40 points/);

  await release('verdicts');
  await release('verdicts');
  expect(await seen(weeksLater)).toBe('verdict');
  expect(await page()).toMatch(/Your verdicts are released.*See your work/);
  expect((await at(weeksLater, () => readPage(HomePage, learner))).text).toContain('See your verdicts');
  const { html } = await at(weeksLater, () => readPage(SubmissionPage, learner, { params: { id: first.submission } }));
  expect(html).toContain('Minute 2');
  expect(html).not.toContain('Rangers count zebras');
  const data = await at(weeksLater, () => exportOwnData(learner));
  expect(data.kind === 'file' && (await new Response(data.body).text())).toContain('// Minute 2');
  expect(await practise()).toMatchObject(refusal('until your instructor releases it for practice'));

  await release('practice');
  expect(await seen(weeksLater)).toBe('verdict and task');
  expect(await practise()).toMatchObject({ status: 202 });

  await release('points');
  expect(await seen(weeksLater)).toBe('nothing');
  expect(await practise()).toMatchObject(refusal('until your instructor releases the exam'));
  const log = await database().change.findMany({ where: { cohortId: cohort }, orderBy: { id: 'asc' } });
  expect(log.map(({ detail }) => detail)).toMatchObject([
    { what: 'verdicts', released: true },
    { what: 'practice', released: true },
    { what: 'verdicts', released: false },
    { what: 'practice', released: false },
  ]);
});

it('solutions wait for the release of practice, even after a pass', async () => {
  const { assignment: slug, classmate, sit, release } = await someFinal();
  await database().ownKata.update({ where: { slug }, data: { showsSolutions: true } });
  const { who } = await sit(await classmate('Grace'), 1, pass);
  const hasSolutions = async () => {
    const seen = await selectSolutions(who, (await selectKata(who, slug))!);
    return seen.kind === 'shown' && seen.solutions.length > 0;
  };
  await release('verdicts');
  expect(await hasSolutions()).toBe(false);
  expect((await readPage(PassedPage, who, { params: { slug } })).html).not.toContain('Rangers count zebras');
  await release('practice');
  expect(await hasSolutions()).toBe(true);
});

it('a make-up and a resit close no released verdict, and the kata stays secret from a learner who is still to sit', async () => {
  const { assignment, learner, classmate, allow, release, seen, knows, sit } = await someFinal();
  const grace = await sit(await classmate('Grace'), 1);
  const alan = await classmate('Alan');
  await release('practice');
  await allow(alan);
  await allow(learner, { resit: 2 });
  expect([await seen(100), await seen(100, grace), await seen(200, grace)]).toEqual(Array(3).fill('verdict and task'));
  expect([await knows(100, alan, assignment), await knows(200, alan, assignment)]).toEqual([false, false]);
  expect(await seen(200)).toBe('nothing');
});

it('a learner who fails cannot practise the kata before their resit, so 0 stays 0', async () => {
  const { cohort, assignment, learner, allow, release, sit, grade } = await someFinal();
  await release('verdicts');
  expect(await browserOf(learner, cohort, assignment, title).submit(80, undefined)).toMatchObject(refusal('closed'));
  await allow(learner, { resit: 2 });
  await sit(learner, 180);
  expect(await grade(250)).toMatchObject({ points: 0, exam: { sitting: 2 } });
});

it('the room names who is still to sit, leaves out the exempt, and reminds the instructor after the window', async () => {
  const { cohort, assignment, instructor, classmate, allow, room, release } = await someFinal();
  await allow(await classmate('Alan'));
  await classmate('Barbara');
  const exempt = { cohortId: cohort, assignment, exempt: true, fraction: 0, reason: 'Ill', createdAt: examMinute(0) };
  await database().adjustment.create({ data: { ...exempt, accountId: (await classmate('Edsger')).id } });
  const { releases, rows } = await room(100);
  expect(releases).toMatchObject([
    { level: 'points', finished: 1, toSit: { names: ['Alan'] }, absent: { names: ['Barbara'] } },
  ]);
  expect(rows.filter(({ isExempt }) => isExempt).map(({ name }) => name)).toEqual(['Edsger']);

  const nudges = async (minute: number) =>
    (await at(minute, () => readPage(RoomPage, instructor, { params: { id: cohort, assignment } }))).text.includes(
      '1 learner has sat this exam',
    );
  expect([await nudges(30), await nudges(100)]).toEqual([false, true]);
  await release('verdicts');
  expect(await nudges(100)).toBe(false);
});

it('only a leader releases, and only an own kata that the exam asks', async () => {
  const { cohort, assignment, learner, release, addKata, seen } = await someFinal();
  const assistant = await someActor();
  await database().membership.create({
    data: { cohortId: cohort, accountId: assistant.id, role: 'instructor', assistant: true },
  });
  for (const by of [learner, assistant, await someActor()])
    expect(await release('practice', assignment, by)).toMatchObject({ kind: 'refused' });
  for (const kata of ['raft-election', await addKata()])
    expect(await release('practice', kata)).toMatchObject(refusal('Only an own kata that this exam asks'));
  expect(await seen(100)).toBe('nothing');
});

it('neither removing the exam nor archiving the cohort opens its kata', async () => {
  const { cohort, assignment, instructor, seen } = await someFinal();
  const editor = editorOf(cohort, instructor);
  const asked = await editor.place(assignment, false);
  const removed = 'preview' in asked ? await editor.place(assignment, false, asked.preview) : asked;
  expect(removed.message).toContain('Its kata stays closed');
  expect(await seen(weeksLater)).toBe('nothing');
  await archive(cohort);
  expect(await seen(weeksLater)).toBe('nothing');
});

it('a learner who becomes an instructor sees the kata and its work', async () => {
  const { learner, seen } = await someFinal();
  await database().membership.updateMany({ where: { accountId: learner.id }, data: { role: 'instructor' } });
  expect(await seen(100)).toBe('verdict and task');
});

it('homework on the same kata waits for the release of practice, and the room says so', async () => {
  const { cohort, assignment: kata, release, seen, room } = await someFinal();
  await storeExam(cohort, { ...homework, kata, number: 2, title: 'Again', opens: '2026-03-01T11:30' });
  await release('verdicts');
  expect([await seen(100), (await room(100)).releases[0]!.homework]).toEqual(['verdict', ['Again']]);
});

it.each([
  [100, 'verdict and task'],
  [30, 'nothing'],
])(
  'an edit at minute %d ends an earlier exam’s release by dates, and keeps what they had opened',
  async (minute, kept) => {
    const { cohort, assignment, instructor, classmate, allow, seen } = await someFinal({ beforeReleases: true });
    expect([await seen(59), await seen(60)]).toEqual(['nothing', 'verdict and task']);
    await at(minute, () => editorOf(cohort, instructor).change(assignment, { title: 'Final' }));
    await allow(await classmate('Alan'));
    expect([await seen(100), await seen(weeksLater)]).toEqual([kept, kept]);
  },
);

it('an edit releases nothing of an earlier exam that nobody sat, and the dialog ends the release by dates', async () => {
  const { cohort, assignment: kata, instructor, release, seen } = await someFinal({ beforeReleases: true });
  await storeExam(cohort, { kata, number: 2, title: 'Unsat', beforeReleases: true });
  await at(100, () => editorOf(cohort, instructor).change(`${kata}--2`, { examMinutes: 45 }));
  expect(await database().assignment.findFirst({ where: { cohortId: cohort, number: 2 } })).toMatchObject({
    beforeReleases: false,
    releases: { [kata]: 'points' },
  });
  await release('verdicts');
  expect([await seen(100), await seen(weeksLater)]).toEqual(['verdict', 'verdict']);
});

async function copied({ cohort, instructor }: Awaited<ReturnType<typeof someFinal>>) {
  const made = await copyCohort(instructor, { source: cohort, name: 'Next term', firstDay: '2026-09-01' });
  if (made.kind !== 'done') throw new Error(made.message);
  const { slug } = await database().ownKata.findFirstOrThrow({ where: { cohortId: made.id } });
  return { cohort: made.id, assignment: slug };
}

it.each(['open', 'archived'])('last term’s %s cohort keeps the kata closed while a copy examines it', async (state) => {
  const last = await someFinal();
  const { instructor, learner, assignment: slug, seen } = last;
  await last.release('practice');
  const copy = await copied(last);
  expect((await last.room(100)).releases).toMatchObject([{ level: 'practice', isCopied: true }]);
  if (state === 'archived') await archive(last.cohort);
  expect(await seen(100)).toBe('nothing');
  const { text } = await at(100, () => readPage(KataPage, learner, { params: { slug } }));
  expect(text).toContain('This kata is closed while another cohort uses it.');

  await release(instructor, { ...copy, katas: [{ kata: copy.assignment, level: 'verdicts' }] });
  expect(await seen(100)).toBe('nothing');
  await release(instructor, { ...copy, katas: [{ kata: copy.assignment, level: 'practice' }] });
  expect(await seen(100)).toBe(state === 'open' ? 'verdict and task' : 'verdict');
});

it('a copy leaves last term’s exam to be sat, and closes its homework only to a repeater', async () => {
  const last = await someFinal();
  const { cohort, assignment: kata, classmate, allow } = last;
  await storeExam(cohort, { ...homework, kata, number: 2, title: 'Again', opens: '2026-03-01T11:30' });
  const repeater = await classmate('Grace');
  const absent = await classmate('Barbara');
  const alan = await classmate('Alan');
  const copy = await copied(last);
  await database().membership.create({ data: { cohortId: copy.cohort, accountId: repeater.id, role: 'learner' } });
  const accessOf = async (who = repeater) => (await at(185, () => selectKata(who, kata)))?.own?.access;
  await allow(alan);
  await browserOf(alan, cohort, kata, title).sit(180);
  expect([await accessOf(), await accessOf(absent), await accessOf(alan)]).toEqual(['sat', 'open', 'open']);
  await archive(copy.cohort);
  expect(await accessOf()).toBe('open');
});

it('a copy from before releases closes nothing', async () => {
  const last = await someFinal({ beforeReleases: true });
  const copy = await copied(last);
  await database().assignment.updateMany({ where: { cohortId: copy.cohort }, data: { beforeReleases: true } });
  expect(await last.seen(100)).toBe('verdict and task');
});
