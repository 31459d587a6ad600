/** A cohort in which a learner and an instructor have left a trace in every column that has a policy. */
import { randomUUID } from 'node:crypto';
import { keepChanges } from '#domain/change/keep-change.ts';
import type { AttemptedKata } from '#domain/kata/own-rows.ts';
import { addOwnKata } from '#domain/kata/testing/own-kata.ts';
import { somePlatform } from '#domain/platform/testing/some-platform.ts';
import { database } from '#server/database.ts';
import { createLimiter } from '#server/requests/limit/limiter.ts';
import { emailKey, signInLimits } from '#server/requests/limit/limits.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { explain, pass, raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { after, kata, saved, started, startedAt as at, submitted } from '#server/testing/attempt.ts';
import { someActor } from '#server/testing/database.ts';
import { examKata, examMinute, storeSitting } from '#server/testing/exam.ts';

const incident = 'github-2018-10-21';
const rename = ({ id }: Actor, name: string, email: string) =>
  database().account.update({ where: { id }, data: { name, email } });

export async function someScene() {
  const term = await someTerm();
  const { cohortId } = term;
  const teacher = await rename(term.instructor, 'Ines Maidenname', 'ines@uni.test');
  const learner = await rename(await term.member(''), 'Zofia Quill', 'zofia@home.test');
  const classmate = await term.member('Classmate', { extraMinutes: 5, extraById: teacher.id });
  const colleague = await term.member('Colleague', { role: 'instructor' });
  const own = await work(learner, teacher, cohortId, 'zofias-marker');
  const kept = await work(classmate, teacher, cohortId, 'classmates-marker');
  const ownKata = await addOwnKata(database(), cohortId);
  await database().kataVersion.updateMany({
    where: { kata: ownKata },
    data: { failure: { message: 'zofias-marker' } },
  });
  await exam(learner, cohortId, 1, { kata: ownKata, contract: 1 });
  await exam(teacher, cohortId, null);
  await belongings(learner, cohortId, 'zofias-marker');
  await belongings(teacher, cohortId, 'teachers-marker');
  await database().standaloneDraft.createMany({
    data: [
      unsent(colleague, `review/${own.review.writingId}`, 'zofias-marker'),
      unsent(colleague, `review-again/${own.review.id}`, 'zofias-marker'),
    ],
  });

  await term.invite('Classmate', 'S1', { accountId: classmate.id });
  await term.invite('Quill, Z.', 'S4711', { email: 'zq@uni.test', accountId: learner.id });
  await (await someTerm()).invite('Quill, Z.', 'S4711', { email: learner.email });
  const logged = { by: teacher.id, cohort: cohortId };
  const adjusted = { kata: raft, points: { from: 20, to: 0 }, due: null, reason: 'zofias-marker' };
  await keepChanges(database(), [
    { ...logged, kind: 'grade-adjusted', detail: adjusted, about: learner.id },
    { ...logged, kind: 'adjustment-undone', detail: adjusted, about: learner.id },
    { ...logged, kind: 'invitation-corrected', detail: { from: 'zq@typo.test', to: 'zq@uni.test' } },
    { ...logged, kind: 'invitation-replaced', detail: { email: 'zq@typo.test' } },
    { ...logged, kind: 'invitation-matched', detail: { email: 'zq@old.test' }, about: learner.id },
    { ...logged, kind: 'invitation-removed', detail: { email: 'stranger@uni.test' } },
    { ...logged, kind: 'text-imported', detail: { incident, words: 1 } },
  ]);
  const { at: importedAt } = await database().change.findFirstOrThrow({ where: { byId: teacher.id } });
  const report = { incident, text: Buffer.from('Report'), importedById: teacher.id, importedAt };
  await database().publisherText.create({ data: report });
  await database().publisherTextUndo.create({ data: report });
  await recordOf(classmate);
  await rename(teacher, 'Ines Marriedname', teacher.email);
  return { cohortId, learner, teacher, classmate, colleague, kept, operator: await someActor(true) };
}

/** A record whose evidence is each accepted text of the learner, with its reviewer's present name. */
export async function recordOf({ id: accountId, name }: Actor) {
  const reviews = await database().review.findMany({
    where: { writing: { accountId } },
    include: { reviewer: true },
    orderBy: { id: 'asc' },
  });
  const entries = reviews.map(({ writingId: id, createdAt, reviewer }) => ({
    kind: 'explanation',
    kata: raft,
    writing: { id, at, words: 4, hash: '', accepted: { at: createdAt, by: reviewer!.name } },
  }));
  const evidence = { requirements: [{ number: 5, sentence: '', entries }] };
  return database().completionRecord.create({ data: { accountId, name, token: randomUUID(), issuedAt: at, evidence } });
}

const unsent = ({ id: accountId }: Actor, text: string, marker: string) => ({
  accountId,
  text,
  revision: 1,
  tab: randomUUID(),
  prose: Buffer.from(marker),
  savedAt: at,
});

async function work(learner: Actor, teacher: Actor, cohortId: string, marker: string) {
  await pass(learner, raft, '2020-10-01');
  await explain(learner, '2020-10-02', teacher);
  const { id: attemptId } = await started(learner, 'timed');
  await saved(learner, attemptId, at, { source: marker });
  const { id: submissionId } = await submitted(learner, at, { source: `// ${marker}` });
  const text = Buffer.from(JSON.stringify({ sentence: marker }));
  await database().writing.updateMany({ where: { accountId: learner.id }, data: { text, attemptId } });
  await database().spareDraft.create({ data: { attemptId, language: 'go', slot: 0, source: text, savedAt: at } });
  await database().hintUse.create({ data: { attemptId, hint: 1, openedAt: at } });
  await database().grant.create({ data: { attemptId, minutes: 3, grantedById: teacher.id, grantedAt: after(at, 1) } });
  const comments = {
    create: [learner, teacher].map(({ id }, ms) => ({ authorId: id, text: marker, createdAt: after(at, ms) })),
  };
  await database().conversation.create({ data: { cohortId, submissionId, line: 1, unreadSince: at, comments } });
  const regraded = { cohortId, assignment: kata };
  const results = { create: { ...regraded, submissionId, accountId: learner.id, outcome: 'failed', message: marker } };
  await database().assignmentRegrade.create({ data: { ...regraded, kata, state: 'replaced', results } });
  const review = await database().review.findFirstOrThrow({ where: { writing: { accountId: learner.id } } });
  await database().reviewHold.create({ data: { writingId: review.writingId, accountId: teacher.id, endsAt: at } });
  return { attemptId, submissionId, review };
}

/** A finished sitting, or a trial. */
async function exam(person: Actor, cohortId: string, sitting: number | null, on?: AttemptedKata): Promise<void> {
  const browsers = { create: { sessionId: randomUUID(), arrivedAt: examMinute(0), seenAt: examMinute(30) } };
  await storeSitting(person, cohortId, { ...on, sitting, browsers, endedAt: examMinute(30), end: 'expired' });
}

async function belongings(person: Actor, cohortId: string, marker: string): Promise<void> {
  const { id: accountId, email } = person;
  const code = { kata, language: 'go', source: Buffer.from(marker) };
  const secret = { tokenHash: Buffer.from(marker), createdAt: at, expiresAt: at };
  await database().account.update({
    where: { id: accountId },
    data: {
      runs: { create: code },
      sessions: { create: { id: randomUUID(), browser: marker } },
      passwordLinks: { create: secret },
      tokens: { create: { ...secret, name: marker, scope: 'read' } },
      identities: { create: { issuer: 'provider', subject: marker, email, linkedAt: at, signedOnAt: at } },
      mails: { create: { kind: 'review', email, createdAt: at, dueAt: at } },
      spottings: { create: { story: marker, right: true, answeredAt: at } },
      wins: { create: { kata, level: marker, moveCount: 0, wonAt: at, firstWonAt: at } },
      incidents: { create: { title: marker, url: `https://wiki.example.test/${marker}`, key: '', createdAt: at } },
      savedRemarks: { create: { text: marker, savedAt: at } },
      adjustments: { create: { cohortId, assignment: kata, points: 0, fraction: 0, reason: marker, createdAt: at } },
      excuses: { create: { cohortId, assignment: kata, excusedAt: at } },
      otherWindows: {
        create: { cohortId, assignment: examKata, opens: '2020-10-01T10:00', closes: '2020-10-01T11:00' },
      },
      staffRequests: { create: { cohortId } },
      jobShare: { create: { begunAt: at } },
      erasureRequest: { create: { askedAt: at } },
    },
  });
  await somePlatform(database(), cohortId, accountId, marker);
  await database().inspection.create({
    data: { ...code, accountId, id: randomUUID(), fromMemory: false, busyUntil: at },
  });
  await database().standaloneDraft.create({ data: unsent(person, `explanation/${kata}`, marker) });
  await createLimiter(...signInLimits.ofAccount).take(emailKey(email));
  await recordOf(person);
}
