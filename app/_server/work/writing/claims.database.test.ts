/** What the key decides, and when a learner sees it. */
import { describe, expect, it } from 'vitest';
import { analysisSchema } from '#content/katas/outage-postmortem/structure.ts';
import { keyOf } from '#content/katas/outage-postmortem/keys/keys.ts';
import { someAnalysis, wrongClaims } from '#content/katas/outage-postmortem/testing/some-analysis.ts';
import { now } from '#domain/clock.ts';
import { listWritings } from '#domain/work/writing/versions.ts';
import {
  added,
  allMet,
  chosen,
  kata,
  received,
  reviewed,
  someCohort,
} from '#server/cohorts/incident/testing/own-incident.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { saved, started } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { end } from '../attempt/requests.ts';
import { recordSelfAssessment } from '../review/record-review.ts';
import { selectStanding } from '../standing/testing/own-work.ts';
import { giveFeedback, selectFeedback } from './keys.ts';
import { selectOptionalWriting } from './queries.ts';
import { receiveRevision } from './standalone-texts.ts';

withServerDatabase();

const github = 'github-2018-10-21';
const s3 = 'aws-s3-2017-02-28';
const good = someAnalysis(github);
const wrong = { ...good, claims: wrongClaims };

async function begun(learner: Actor, mode: string, prose: { incident: string } = good): Promise<string> {
  const { id } = await started(learner, mode, now(), { kata, incident: prose.incident });
  await saved(learner, id, now(), { language: null, source: '', prose });
  return id;
}

const submitted = async (learner: Actor, prose = good, mode = 'timed') =>
  received(learner, await begun(learner, mode, prose));
const read = async (reader: Actor, id: string) => (await selectOptionalWriting(reader, id))!;
const assessed = (learner: Actor, writing: string, marks = allMet) => recordSelfAssessment(learner, { writing, marks });
const counted = async (learner: Actor) => (await selectStanding(learner)).requirements[3]!.have;
const asked = (learner: Actor, attempt: string, analysis = good) =>
  giveFeedback(learner, { attempt, question: 0, analysis });

async function revised(learner: Actor, writing: string, prose = good): Promise<string> {
  const answer = await receiveRevision(learner, { writing, prose });
  if (answer.kind !== 'accepted') throw new Error(JSON.stringify(answer));
  return answer.id;
}

describe('without a reviewer', () => {
  it('a writer cannot accept, revise or repeat a wrong analysis, but another incident counts', async () => {
    const learner = await someActor();
    const id = await submitted(learner, wrong);
    expect(await listWritings(asViewer(learner))).toMatchObject([{ state: { kind: 'missed', why: 'claims' } }]);
    expect(await assessed(learner, id)).toMatchObject({ kind: 'refused' });
    await expect(revised(learner, id)).rejects.toThrow('Analyse another incident');
    expect((await read(learner, await submitted(learner))).state).toEqual({ kind: 'missed', why: 'seen' });
    expect((await read(learner, id)).claims).toMatchObject({ right: 0, wrong: 6 });
    expect(await counted(learner)).toBe(0);

    await assessed(learner, await submitted(learner, someAnalysis(s3)));
    expect(await counted(learner)).toBe(1);
  });

  it('a writer whose first claims were right may revise with the key open', async () => {
    const learner = await someActor();
    const { id } = await read(learner, await submitted(learner));
    expect(await assessed(learner, id, { ...allMet, q1: 'missing' })).toMatchObject({ outcome: 'returned' });
    await assessed(learner, await revised(learner, id));
    expect(await counted(learner)).toBe(1);
  });

  it('the site refuses one analysis for another outage, listed or not, and keeps the attempt open', async () => {
    const learner = await someActor();
    await submitted(learner);
    for (const incident of [s3, await chosen(learner)]) {
      const attempt = await begun(learner, 'timed', { ...good, incident });
      await expect(received(learner, attempt)).rejects.toThrow('nearly the same text');
      expect(await end(learner, { attempt, as: 'abandoned' })).toMatchObject({ kind: 'ended' });
    }
  });

  it('a writer finishes a draft from before claims, although they had seen the key', async () => {
    const learner = await someActor();
    await read(learner, await submitted(learner, good, 'practice'));
    const { claims: _, ...earlier } = { ...good, concepts: ['quorums'] };
    const id = await begun(learner, 'timed', earlier);
    await database().attempt.update({ where: { id }, data: { beforeClaims: true } });
    await expect(received(learner, id)).rejects.toThrow('Choose your claim');
    await saved(learner, id, now(), { language: null, source: '', prose: good });
    await assessed(learner, await received(learner, id));
    expect(await counted(learner)).toBe(1);
  });
});

describe('in practice', () => {
  it('a learner gets the key to an answered question alone, and the incident then counts no more', async () => {
    const learner = await someActor();
    const id = await begun(learner, 'practice');
    const analysis = analysisSchema.parse({ ...good, claims: ['bandwidth'] });
    const shown = async () => (await selectFeedback(learner, { kata, incident: github }, { id, analysis })).shown;
    for (const lacking of [{ claims: [] }, { answers: good.answers.with(0, 'Latency.') }])
      expect(await asked(learner, id, { ...good, ...lacking })).toMatchObject({ kind: 'refused' });
    expect(await shown()).toEqual([]);

    const answer = await asked(learner, id);
    expect(answer).toMatchObject({ key: { claimKey: { latency: { verdict: 'right' } }, quote: good.quotation } });
    expect(JSON.stringify(answer)).not.toContain('silent-is-dead');
    const reasons = keyOf(github)!.questions.map(({ whyRight }) => whyRight);
    expect(reasons.filter((why) => JSON.stringify(answer).includes(why))).toEqual([reasons[0]]);
    expect((await shown()).map(Boolean)).toEqual([true, false, false, false, false, false]);

    const timed = await begun(learner, 'timed');
    for (const attempt of [id, timed]) expect(await asked(learner, attempt)).toMatchObject({ kind: 'refused' });
    expect((await read(learner, await received(learner, timed))).state).toEqual({ kind: 'missed', why: 'seen' });
  });

  it('a learner submits a short analysis, and accepts it only once its claims hold', async () => {
    const learner = await someActor();
    const answers = good.answers.map(() => 'word '.repeat(20));
    const id = await submitted(learner, { ...wrong, answers }, 'practice');
    expect(await assessed(learner, id)).toMatchObject({ outcome: 'returned' });
    expect(await assessed(learner, await revised(learner, id, { ...good, answers }))).toMatchObject({
      outcome: 'accepted',
    });
  });
});

describe('in a cohort', () => {
  it('the key stays closed until an acceptance, and the reviewer has the last word', async () => {
    const learner = await someActor();
    const { instructor } = await someCohort(learner);
    const id = await submitted(learner, wrong);
    const practice = await begun(learner, 'practice');
    expect(await read(learner, id)).toMatchObject({ state: { kind: 'waiting' }, rubric: null, claims: null });
    expect(await read(instructor, id)).toMatchObject({ claims: { wrong: 6 }, writerSawKey: false });

    await reviewed(instructor, id, 'returned');
    const returned = await read(learner, id);
    expect(returned.bareRubric!.lines).toHaveLength(6);
    expect(JSON.stringify(returned)).not.toContain('Orchestrator');
    for (const { whyRight } of keyOf(github)!.questions) {
      expect(JSON.stringify(returned)).not.toContain(whyRight);
      expect(JSON.stringify(await read(instructor, id))).toContain(whyRight);
    }
    expect(await asked(learner, practice)).toMatchObject({ kind: 'refused' });

    await reviewed(instructor, await revised(learner, id, wrong), 'accepted');
    expect(await counted(learner)).toBe(1);
    expect(await asked(learner, practice)).toMatchObject({ kind: 'done' });
  });

  it('after archiving, a learner accepts a revision that was asked for, and a text whose key had stayed closed', async () => {
    const learner = await someActor();
    const { cohort, instructor } = await someCohort(learner);
    const returned = await submitted(learner, wrong);
    await reviewed(instructor, returned, 'returned');
    await read(learner, await submitted(learner, someAnalysis(s3), 'practice'));
    const waiting = await submitted(learner, someAnalysis(s3));
    await database().cohort.update({ where: { id: cohort }, data: { archivedAt: now() } });
    for (const id of [waiting, await revised(learner, returned)]) await assessed(learner, id);
    expect(await counted(learner)).toBe(2);
  });

  it('a course without the kata closes only the keys of incidents that its instructor picked', async () => {
    const learner = await someActor();
    const { cohort: cohortId } = await someCohort(learner);
    await database().assignment.create({ data: { cohortId, kata, isSet: false } });
    const practice = await begun(learner, 'practice');
    expect(await asked(learner, practice)).toMatchObject({ kind: 'done' });
    await database().cohort.update({ where: { id: cohortId }, data: { incidents: [github, s3] } });
    expect(await asked(learner, practice)).toMatchObject({ kind: 'refused' });
  });

  it('leaving opens no key to a text that awaits review', async () => {
    const learner = await someActor();
    await someCohort(learner);
    await submitted(learner);
    const practice = await begun(learner, 'practice');
    await database().membership.updateMany({ where: { accountId: learner.id }, data: { leftAt: now() } });
    expect(await asked(learner, practice)).toMatchObject({ kind: 'refused' });
  });

  it('an incident without points gives feedback, and its reviewer is told', async () => {
    const learner = await someActor();
    const { cohort, instructor } = await someCohort(learner);
    await database().cohort.update({ where: { id: cohort }, data: { incidents: [s3, 'etcd-2022-04'] } });
    expect(await asked(learner, await begun(learner, 'practice'))).toMatchObject({ kind: 'done' });
    const id = await submitted(learner);
    expect(await read(learner, id)).toMatchObject({ claims: { right: 6 }, may: { selfAssess: false } });
    expect((await read(instructor, id)).writerSawKey).toBe(true);
  });

  it('an instructor’s own key checks the questions that it answers', async () => {
    const learner = await someActor();
    const term = await someCohort(learner);
    const latency = { verdict: 'wrong', why: 'Nothing was far away.' };
    await expect(added(term, { claimKey: { latency } })).rejects.toThrow('as right in question 1');
    const secure = { verdict: 'right', why: 'A stranger sent the packets.' };
    const { slug } = await added(term, { claimKey: { latency, secure } });
    const id = await submitted(learner, someAnalysis(slug));
    expect((await read(term.instructor, id)).claims).toMatchObject({ right: 0, wrong: 1 });
    for (const { why } of [latency, secure]) expect(JSON.stringify(await read(learner, id))).not.toContain(why);

    await database().cohort.update({ where: { id: term.cohort }, data: { incidents: [s3, github] } });
    const { rubric } = await read(learner, id);
    expect(rubric!.keys![0]!.claimKey).toMatchObject({ latency, secure });
    expect(rubric).not.toHaveProperty('instructorsKey');
  });
});
