import { expect, it, vi } from 'vitest';
import { allMet, drafted, received } from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { someClass } from '#server/work/announcement/testing/class.ts';
import { recordReview, recordSelfAssessment } from '#server/work/review/record-review.ts';
import { cohortOf, decide, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import ExplanationPage from '../explanations/[kata]/page.tsx';
import AnalysisPage from '../katas/outage-postmortem/[incident]/page.tsx';
import ChoosePage from '../katas/outage-postmortem/page.tsx';
import RevisePage from './[id]/again/page.tsx';
import WritingPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const github = 'github-2018-10-21';
const roblox = 'roblox-2021-10-28';
const readWriting = (reader: Actor, id: string) => readPage(WritingPage, reader, { params: { id } });
const readRevision = (reader: Actor, id: string) => readPage(RevisePage, reader, { params: { id } });
const readIncident = (reader: Actor, incident: string) => readPage(AnalysisPage, reader, { params: { incident } });
const readExplanation = (reader: Actor) => readPage(ExplanationPage, reader, { params: { kata: 'raft-election' } });
const redirectTo = (path: string) => ({ digest: `NEXT_REDIRECT;replace;${path};307;` });

async function analysisInClass() {
  const instructor = await someActor();
  const learner = await learnerIn(await cohortOf(instructor));
  return { instructor, learner, id: await received(learner, await drafted(learner, github)) };
}

async function review(instructor: Actor, writingId: string, outcome: 'accepted' | 'returned'): Promise<void> {
  await database().review.create({
    data: {
      writingId,
      outcome,
      reviewerId: instructor.id,
      selfAssessed: false,
      marks: {},
      remarks: [{ line: 'q2', text: 'Name the partition.' }],
      reasons: 'See my remark.',
      createdAt: new Date(),
    },
  });
}

it('a lone learner writes, checks and revises a sentence, and reads of no reviewer', async () => {
  const learner = await someActor();
  const empty = await readExplanation(learner);
  expect(empty.each('label')).toContain('Your sentence');
  const id = await writtenBy(learner);
  const written = await readWriting(learner, id);
  expect(written.each('textarea')).toEqual([]);
  expect(written.text).toMatch(/Ready to check .*Model answer .*0 of 3 checked.*Finish check/);
  await recordSelfAssessment(learner, {
    writing: id,
    marks: { 'one-vote': 'met', durable: 'missing', majority: 'met' },
  });
  const short = await readExplanation(learner);
  expect(short.text).toMatch(/Needs another try Checked by you.*Submit sentence.*Missing/);
  for (const { text } of [empty, written, short])
    expect(text).not.toMatch(/review|instructor|cohort|feedback|returned|marks|assess|explanation/i);
});

it('the last analysis announces the standard on its own page', async () => {
  const learner = await someActor();
  const { analyses } = await completeAlone(learner);
  await database().review.updateMany({ where: { writingId: analyses[0] }, data: { createdAt: new Date() } });
  expect((await readWriting(learner, analyses[0]!)).each('h2')).toContain('You have met the completion standard');
  expect((await readWriting(learner, analyses[1]!)).each('h2')).not.toContain('You have met the completion standard');
});

it('a learner in a cohort sees the key only once the work is accepted', async () => {
  const { instructor, learner, id } = await analysisInClass();
  const waiting = await readWriting(learner, id);
  expect(waiting.text).toMatch(
    /Awaiting review .*You’ll see the model answer once your work is accepted\..*Your sentence.*Next:/,
  );
  expect(waiting.text).not.toMatch(/Line by line|in practice|as it stood/);

  await review(instructor, id, 'accepted');
  const accepted = await readWriting(learner, id);
  expect(accepted.text).toContain('Review Accepted By Somebody, See my remark. Your reviewer accepted it as a whole');
  expect(accepted.text).not.toMatch(/Revise|Finish check|awaiting review/);
  await expect(readRevision(learner, id)).rejects.toMatchObject(redirectTo(`/writings/${id}`));
});

it('a learner reads each remark beside its answer, and resubmits a returned analysis', async () => {
  const { instructor, learner, id } = await analysisInClass();
  await review(instructor, id, 'returned');
  const page = await readWriting(learner, id);
  const remarked = page.each('section').filter((words) => /^\d.*Name the partition/.test(words));
  expect(remarked).toEqual([expect.stringMatching(/^2/)]);
  expect(page.targetsOf('Revise')).toEqual([`/writings/${id}/again`]);
  expect((await readRevision(learner, id)).text).toMatch(
    /Needs another try By Somebody, See my remark\. .*Name the partition\./,
  );
});

it('a learner revises a returned sentence beside its remarks, and only once', async () => {
  const instructor = await someActor();
  const learner = await learnerIn(await cohortOf(instructor));
  const id = await writtenBy(learner);
  await review(instructor, id, 'returned');
  expect((await readWriting(learner, id)).text).toMatch(/See my remark\..*Name the partition\..*Your sentence/);

  const newer = await writtenBy(learner);
  const page = await readWriting(learner, id);
  expect(page.targetsOf('Revise')).toEqual([]);
  expect(page.targetsOf('View newer version')).toEqual([`/writings/${newer}`]);
  await expect(readRevision(learner, id)).rejects.toMatchObject(redirectTo(`/writings/${newer}`));
});

it('an instructor is sent from a learner’s text to its review, and can’t revise it', async () => {
  const instructor = await someActor();
  const id = await writtenBy(await learnerIn(await cohortOf(instructor)));
  await expect(readWriting(instructor, id)).rejects.toMatchObject(redirectTo(`/reviews/${id}`));
  await expect(readRevision(instructor, id)).rejects.toThrow('404');
});

it('an analysis starts timed, with the learner’s extra minutes', async () => {
  const page = await readIncident(await (await someClass()).admit(undefined, { extraMinutes: 5 }), github);
  expect(page.checked()).toEqual(['timed']);
  expect(page.text).toMatch(/Practice no clock .*no points.*Start the 65-minute clock/);
  expect(page.text).not.toMatch(/already analysed|earns no points in|still open/);
});

it('an open timed analysis keeps a learner from starting another', async () => {
  const { instructor, learner, id } = await analysisInClass();
  await review(instructor, id, 'accepted');
  await drafted(learner, roblox);
  const desk = [`/katas/outage-postmortem/${roblox}`];
  const list = await readPage(ChoosePage, learner);
  expect(list.targetsOf('Continue attempt')).toEqual(desk);
  expect(list.targetsOf('Accepted')).toContain(`/writings/${id}`);

  const other = await readIncident(learner, github);
  expect(other.text).toMatch(
    /You’ve already analysed this incident\..*End your open analysis before you start another\./,
  );
  expect(other.targetsOf('View details')).toEqual([`/writings/${id}`]);
  expect(other.targetsOf('Continue attempt')).toEqual(desk);
  expect((await readIncident(learner, roblox)).text).toMatch(/Timed, second attempt.*left of 60:00.*Submit/);
});

it('a learner sees each cohort’s marks on a returned analysis, and that they earn points, but not the key', async () => {
  const instructor = await someActor();
  const cohortId = await cohortOf(instructor);
  await database().assignment.create({
    data: { cohortId, kata: 'outage-postmortem', title: 'Outages', partial: true },
  });
  const learner = await learnerIn(cohortId);
  const writing = await received(learner, await drafted(learner, github));
  const returned = { writing, remarks: [], reasons: 'More.', seen: null };
  expect(await recordReview(instructor, { ...returned, marks: {} })).toMatchObject({ kind: 'refused' });
  await recordReview(instructor, { ...returned, marks: { ...allMet, q1: 'missing', q2: 'partly' } });
  const outsider = await someActor();
  await database().membership.create({
    data: { cohortId: await cohortOf(outsider), accountId: learner.id, role: 'learner' },
  });
  await decide(outsider, writing, 'accepted');
  const { text } = await readWriting(learner, writing);
  expect(text).toMatch(/earns only its marks.*4\.5 of 6 marks.*it has 6 of 6.*Was it violated\? ?Partly/);
  expect(text).not.toMatch(/The claim is|Model answer/);
});
