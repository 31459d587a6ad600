// @slow
/** Resits and make-ups that ask another kata than their exam's. */
import { expect, it, vi } from 'vitest';
import { loadHome } from '#app/(learn)/(home)/_home/state/load-home.ts';
import KataPage from '#app/(learn)/katas/[slug]/page.tsx';
import MarkingPage from '#app/(teach)/cohorts/[id]/exams/[assignment]/[account]/page.tsx';
import LearnerPage from '#app/(teach)/cohorts/[id]/learners/[account]/page.tsx';
import RoomPage from '#app/(teach)/cohorts/[id]/exams/[assignment]/page.tsx';
import ResultsPage from '#app/(teach)/cohorts/[id]/assignments/[assignment]/page.tsx';
import { holdersOf } from '#app/(teach)/cohorts/_windows/holders.ts';
import { kataWarnings } from '#app/(teach)/cohorts/_windows/kata-warnings.ts';
import { findKata } from '#content/catalogue.ts';
import { deleteKata } from '#server/cohorts/kata/manage.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata as payments, examMinute, storeExam } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { listOffers } from '#server/work/exam/offer.ts';
import { browserOf, refusal } from '#server/work/exam/testing/candidate.ts';
import { ownClass, title } from '#server/work/exam/testing/own-class.ts';
import { listOwnGrades } from '#server/work/standing/progress.ts';
import { holding } from '../gradebook/testing/exam-term.ts';
import { exportOwnData } from '../own-data/download.ts';
import { at, someFinal } from '../release/testing/final.ts';
import { selectWindows, type Windows } from './windows.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const isolated = (name: string): string => `\u2068${name}\u2069`;

it('a resit on one of our katas earns by that kata’s stages, in the room and when it is marked', async () => {
  const { cohort, assignment, instructor, learner, allow, sit, grade, room } = await someFinal({ partial: true });
  await allow(learner, { resit: 2, otherKata: payments });
  expect(await at(180, () => listOffers(learner))).toMatchObject([{ kind: 'resit', kata: null }]);
  expect((await sit(learner, 180, holding(2))).kata).toBe(payments);
  expect(await grade(250)).toMatchObject({ points: 16, shares: { held: 2, stages: 5 }, exam: { sitting: 2 } });
  expect(await at(250, () => listOwnGrades(learner, payments))).toMatchObject([{ title, points: 16 }]);
  const [row] = (await room(250)).rows;
  expect([row!.grade?.points, row!.otherStages?.length]).toEqual([16, 5]);
  const params = { id: cohort, assignment, account: learner.id };
  expect((await at(250, () => readPage(MarkingPage, instructor, { params }))).text).toContain(
    findKata(payments)!.title,
  );
  const logged = await database().change.findFirst({ where: { cohortId: cohort, kind: 'resit-allowed' } });
  expect(logged!.detail).toMatchObject({ otherKata: findKata(payments)!.title });
});

it('a make-up on an own kata is secret until it starts, and never reveals the usual kata', async () => {
  const { cohort, assignment, classmate, addKata, allow, knows, grade, sit } = await someFinal();
  const alan = await classmate('Alan');
  const okapi = await addKata();
  await allow(alan, { otherKata: okapi });
  const seenAt = (minute: number) =>
    at(minute, async () => {
      const data = await exportOwnData(alan);
      const file = data.kind === 'file' && (await new Response(data.body).text());
      return JSON.stringify([await loadHome(alan), await listOffers(alan), file]);
    });
  for (const minute of [100, 180]) expect(await seenAt(minute)).not.toMatch(/okapi|zebra|own-/i);
  await sit(alan, 180, pass);
  expect((await grade(250, alan)).points).toBe(40);
  expect([await knows(250, alan, okapi), await knows(250, alan, assignment)]).toEqual([true, false]);
  expect(await seenAt(250)).not.toContain(assignment);
  const { text } = await at(250, () => readPage(KataPage, alan, { params: { slug: okapi } }));
  expect(text).toMatch(/Okapi census.*Your exam is submitted.*40 of 40 points/);
  expect(await browserOf(alan, cohort, okapi, title).start(200)).toMatchObject(refusal('already sat'));
});

it('a sitting on another kata keeps the exam’s languages and its rule of writing from memory', async () => {
  const { cohort, classmate, addKata, allow } = await someFinal({ languages: ['typescript'], examFromMemory: true });
  const alan = await classmate('Alan');
  const okapi = await addKata();
  await allow(alan, { otherKata: okapi });
  const browser = browserOf(alan, cohort, okapi, title);
  expect(await browser.start(180, { language: 'python' })).toMatchObject(refusal('doesn’t accept Python'));
  const attempt = await browser.sit(180);
  expect(attempt).toMatchObject({ kata: okapi, mode: 'from-memory', exam: { languages: ['typescript'] } });
  expect(await browser.submit(181, attempt.id)).toMatchObject({ status: 202, attempt: attempt.id });
});

it('another own kata has a release of its own, and the usual one stays open until the resit’s window', async () => {
  const { learner, addKata, allow, release, seen, sit, room } = await someFinal();
  const okapi = await addKata();
  await release('practice');
  await allow(learner, { resit: 2, otherKata: okapi });
  expect([await seen(100), await seen(180)]).toEqual(['verdict and task', 'nothing']);
  expect((await room(100)).releases.map(({ toSit }) => toSit.count)).toEqual([0, 1]);
  const resit = await sit(learner, 180);
  expect([await seen(300), await seen(300, resit)]).toEqual(['verdict and task', 'nothing']);
  await release('verdicts', okapi);
  expect([await seen(300), await seen(300, resit)]).toEqual(['verdict and task', 'verdict']);
  await release('points', okapi);
  expect(await seen(300, resit)).toBe('nothing');
});

it('a sitting keeps its kata’s points when a later resit replaces its window, runs, or is missed', async () => {
  const { cohort, learner, addKata, allow, sit, grade } = await someFinal({ partial: true });
  const okapi = await addKata();
  await allow(learner, { resit: 2, otherKata: okapi });
  await sit(learner, 180, pass);
  await allow(learner, { resit: 3, otherKata: payments, opens: '2026-03-01T16:00', closes: '2026-03-01T17:00' });
  expect(await at(500, () => listOwnGrades(learner, okapi))).toMatchObject([{ points: 40 }]);
  await browserOf(learner, cohort, payments, title).sit(360);
  expect((await grade(361)).points).toBe(40);
  expect(await at(361, () => listOwnGrades(learner, payments))).toMatchObject([{ points: 40 }]);
});

it('a window refuses a written kata, another cohort’s, a withdrawn one, and any for homework', async () => {
  const { cohort, classmate, addKata, allow } = await someFinal();
  const alan = await classmate('Alan');
  const okapi = await addKata();
  for (const otherKata of ['outage-postmortem', 'none', (await ownClass()).slug])
    expect(await allow(alan, { otherKata })).toMatchObject(refusal('Choose one of our coding katas'));
  await database().ownKata.update({ where: { slug: okapi }, data: { withdrawnAt: examMinute(0) } });
  expect(await allow(alan, { otherKata: okapi })).toMatchObject(refusal('withdrawn'));
  await storeExam(cohort, { title: 'Homework', examMinutes: null, opens: null, due: null });
  expect(await allow(alan, { assignment: payments, otherKata: 'raft-election' })).toMatchObject(
    refusal('Only an exam’s'),
  );
});

it('the dialog warns of practice since the exam, and of any at another kata, as far as the learner shares it', async () => {
  const { cohort, assignment, instructor, learner, release } = await someFinal();
  const warnings = async (slug: string) => {
    const windows = (await at(100, () => selectWindows(instructor, { cohort, assignment }))) as Windows;
    return kataWarnings(
      holdersOf(windows)[0]!,
      windows.katas.find((one) => one.slug === slug)!,
    ).join(' ');
  };
  const practise = (kata: string, number: number, minute: number) =>
    pastAttempt(learner, { ...untimed, kata, number, startedAt: examMinute(minute), endedAt: examMinute(minute + 5) });
  const name = isolated(learner.name);
  await judged(await practise(assignment, 2, -100), 1, pass);
  await practise(payments, 1, -100);
  expect([await warnings(assignment), await warnings('raft-election')]).toEqual(['', '']);
  expect(await warnings(payments)).toContain(`${name} has practised this kata`);
  await release('practice');
  expect(await warnings(assignment)).toContain('This kata is released');
  await judged(await practise(assignment, 3, 70), 1, pass);
  expect(await warnings(assignment)).toBe(`${name} has passed this kata outside the exam. Consider another.`);
  await database().membership.updateMany({ where: { accountId: learner.id }, data: { sharesSince: null } });
  expect(await warnings(assignment)).toBe(`${name} has practised this kata outside the exam. Consider another.`);
  expect(await warnings(payments)).toBe(
    'They don’t share their work, so you can’t see whether they have practised it.',
  );
});

it('both dialogs warn if a resit’s kata is that of a later exam', async () => {
  const { cohort, assignment, instructor, learner, addKata, allow, room } = await someFinal();
  const later = await addKata();
  await storeExam(cohort, { kata: later, title: 'June', opens: '2026-06-01T10:00', due: '2026-06-01T12:00' });
  const windows = (await at(100, () => selectWindows(instructor, { cohort, assignment }))) as Windows;
  expect(
    kataWarnings(
      holdersOf(windows)[0]!,
      windows.katas.find(({ slug }) => slug === later)!,
    ),
  ).toEqual([`This is also the kata of ${isolated('“June”')}.`]);
  await allow(learner, { resit: 2, otherKata: later });
  expect((await room(300)).releases.map(({ otherExams }) => otherExams)).toEqual([[], ['June']]);
});

it('another own kata cannot be deleted from under a window, and its sitting shows on the instructor’s pages', async () => {
  const { cohort, assignment, instructor, classmate, addKata, allow, sit } = await someFinal();
  const alan = await classmate('Alan');
  const okapi = await addKata();
  await allow(alan, { otherKata: okapi });
  expect(await deleteKata(instructor, { cohort, kata: okapi })).toMatchObject(refusal('other dates that ask it'));
  const { submission } = await sit(alan, 180);
  const exempt = { cohortId: cohort, assignment, exempt: true, fraction: 0, reason: 'Ill', createdAt: examMinute(0) };
  await database().adjustment.create({ data: { ...exempt, accountId: (await classmate('Edsger')).id } });
  const params = { id: cohort, assignment, account: alan.id };
  await at(250, async () => {
    expect((await readPage(RoomPage, instructor, { params })).text).toMatch(
      /0 Absent.*Alan Another kata.*Exempt 1 Edsger/,
    );
    expect((await readPage(LearnerPage, instructor, { params })).targets).toContain(`/submissions/${submission}`);
    expect((await readPage(ResultsPage, instructor, { params })).text).not.toContain('No judged submission');
  });
});
