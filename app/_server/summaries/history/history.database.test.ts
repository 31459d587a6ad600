/** The history queries return only the actor's own work, nothing hidden, and nothing twice. */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { failedWith, passedWith } from '#contract/testing/verdicts.ts';
import { visibilityOfAttempt, visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import { listAttempts, listHistory } from '#domain/work/history/attempts.ts';
import { selectSurroundings } from '#domain/work/history/surroundings.ts';
import { inOrder, type Timeline } from '#domain/work/history/timeline.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalTimeline } from '#server/testing/history.ts';

withServerDatabase();

const kata = 'logical-clocks';
const begin = Date.now() - 7_200_000;
const minute = (count: number) => new Date(begin + count * 60_000);
/** Counts characters instead of lines: the caller chooses the measure. */
const measure = (before: string, after: string) => ({ added: after.length, removed: before.length });

const timed = {
  mode: 'timed' as const,
  startedAt: minute(0),
  limitSeconds: 1200,
  deadlineAt: minute(20),
  endedAt: minute(20),
  end: 'expired' as const,
};

const draft = (
  attemptId: string,
  revision: number,
  at: number,
  source: string,
  language: string | null = 'typescript',
) =>
  database().draft.create({
    data: { attemptId, revision, tab: randomUUID(), language, source: Buffer.from(source), savedAt: minute(at) },
  });

function submit(actor: Actor, attemptId: string, at: number, verdict?: object) {
  const code = { kata, language: 'typescript', source: Buffer.from('x') };
  const judged = verdict && { verdict, state: 'done' as const };
  return database().submission.create({
    data: { accountId: actor.id, attemptId, ...code, createdAt: minute(at), ...judged },
  });
}

const someText = { text: Buffer.from('{}'), words: 9, complete: true };

const kinds = (timeline: Timeline | null) => timeline?.events.map(({ kind }) => kind);

describe('the timeline of an attempt', () => {
  it('a timeline lists every event in order, and measures each change within its language', async () => {
    const actor = await someActor();
    const { id } = await someAttempt(database(), actor.id, timed);
    await draft(id, 1, 1, 'aaaa');
    await draft(id, 2, 2, 'bb', 'javascript');
    await draft(id, 5, 3, 'aaaaaa');
    await database().hintUse.create({ data: { attemptId: id, hint: 1, openedAt: minute(4) } });
    await database().grant.create({ data: { attemptId: id, minutes: 5, grantedById: actor.id, grantedAt: minute(5) } });
    await submit(actor, id, 6, { kind: 'failed', violations: [{ invariant: 'a-rule' }] });
    await submit(actor, id, 25, { kind: 'passed' });
    const timeline = await selectOptionalTimeline(actor, id, { measure });
    const inTime = ['started', 'draft', 'draft', 'draft', 'hint', 'granted', 'submission'];
    expect(kinds(timeline)).toEqual([...inTime, 'deadline', 'submission']);
    const drafts = timeline!.events.filter((event) => event.kind === 'draft');
    expect(drafts.map(({ added, removed }) => [added, removed > 6])).toEqual([
      [4, true],
      [2, true],
      [6, false],
    ]);
    expect(drafts[2]).toMatchObject({ revision: 5, removed: 4 });
    expect(timeline).toMatchObject({ submissions: 2, hintsOpened: 1, passed: { inTime: false, usedMs: 25 * 60_000 } });
  });

  it('a timeline is paged, with each moment on exactly one page', async () => {
    const actor = await someActor();
    const { id } = await someAttempt(database(), actor.id, { ...timed, mode: 'practice', deadlineAt: null });
    for (const revision of [1, 2, 3, 4, 5]) await draft(id, revision, revision, 'x'.repeat(revision));
    await submit(actor, id, 2.5);
    const latest = await selectOptionalTimeline(actor, id, { measure, drafts: 2 });
    expect(latest?.earlier).toEqual(minute(4));
    const middle = await selectOptionalTimeline(actor, id, { measure, drafts: 2, before: latest!.earlier! });
    const first = await selectOptionalTimeline(actor, id, { measure, drafts: 2, before: middle!.earlier! });
    expect(first?.earlier).toBeNull();
    expect(kinds(first)).toEqual(['started', 'draft']);
    expect(kinds(middle)).toEqual(['draft', 'submission', 'draft']);
    // A page's first draft is compared with its predecessor, which is not on the page.
    expect(middle!.events[0]).toMatchObject({ revision: 2, added: 2, removed: 1 });
  });

  it('a timeline’s page holds fewer drafts if they are large', async () => {
    const actor = await someActor();
    const { id } = await someAttempt(database(), actor.id, timed);
    for (let revision = 1; revision <= 10; revision += 1) await draft(id, revision, revision, 'x'.repeat(250_000));
    const latest = await selectOptionalTimeline(actor, id, { measure });
    expect(latest?.earlier).toEqual(minute(3));
    const first = await selectOptionalTimeline(actor, id, { measure, before: minute(3) });
    expect(kinds(first)).toEqual(['started', 'draft', 'draft']);
  });

  it('a timeline compares the first draft of practice with the work before it', async () => {
    const actor = await someActor();
    const old = await someAttempt(database(), actor.id, timed);
    await draft(old.id, 1, 1, 'remembered');
    const { id } = await someAttempt(database(), actor.id, { startedAt: minute(30) });
    await draft(id, 1, 31, 'remembered and more');
    const timeline = await selectOptionalTimeline(actor, id, { measure });
    expect(timeline!.events[1]).toMatchObject({ removed: 'remembered'.length });
  });

  it('a timeline puts the end after other events of the same moment', () => {
    const at = minute(1);
    const events = inOrder([
      { kind: 'ended', at, end: 'handed-in' },
      { kind: 'hint', at, hint: 1 },
      { kind: 'deadline', at },
    ]);
    expect(events.map(({ kind }) => kind)).toEqual(['hint', 'deadline', 'ended']);
  });
});

describe('the list of attempts', () => {
  it('a history page continues the previous one, even among entries from the same millisecond', async () => {
    const actor = await someActor();
    for (let count = 0; count < 5; count++)
      await someAttempt(database(), actor.id, { ...timed, startedAt: minute(count < 3 ? 1 : 2) });
    const writing = { accountId: actor.id, kind: 'explanation', kata, ...someText } as const;
    await database().writing.create({ data: { ...writing, createdAt: minute(3) } });
    await database().writing.create({ data: { ...writing, createdAt: minute(0) } });
    const seen: string[] = [];
    let after: string | undefined;
    do {
      const page = await listHistory(asViewer(actor), { attempts: 2, after });
      seen.push(...page.entries.map((entry) => (entry.kind === 'attempt' ? entry.attempt.id : entry.writing.id)));
      after = page.next ?? undefined;
    } while (after !== undefined);
    expect(seen).toHaveLength(7);
    expect(new Set(seen).size).toBe(7);
  });

  it('the history starts at the top if the cursor is invalid', async () => {
    const actor = await someActor();
    await someAttempt(database(), actor.id, timed);
    for (const after of ['', '9'.repeat(400), '12.x', `1.${'-'.repeat(36)}`])
      expect((await listHistory(asViewer(actor), { after })).entries).toHaveLength(1);
  });

  it('the history takes an attempt’s language from its last draft or submission', async () => {
    const actor = await someActor();
    const { id } = await someAttempt(database(), actor.id, timed);
    await submit(actor, id, 1);
    await draft(id, 1, 2, 'x', 'javascript');
    const [entry] = (await listHistory(asViewer(actor), {})).entries;
    expect(entry).toMatchObject({ attempt: { language: 'javascript' } });
  });
});

describe('an open from-memory attempt', () => {
  it('a from-memory attempt hides older work from lists and addresses, and says so', async () => {
    const actor = await someActor();
    const old = await someAttempt(database(), actor.id, timed);
    const submission = await submit(actor, old.id, 1);
    const writing = { accountId: actor.id, kata, ...someText, createdAt: minute(2) };
    await database().writing.create({ data: { ...writing, kind: 'explanation' } });
    const clock = { startedAt: minute(40), limitSeconds: 1200, deadlineAt: minute(60) };
    const memory = await someAttempt(database(), actor.id, { mode: 'from_memory', ...clock });
    const hidden = { kind: 'hidden', kata, by: expect.objectContaining({ kind: 'from-memory', attempt: memory.id }) };
    expect(await visibilityOfAttempt(asViewer(actor), old.id)).toEqual(hidden);
    expect(await visibilityOfSubmission(asViewer(actor), submission.id)).toEqual(hidden);
    expect(await selectOptionalTimeline(actor, old.id, { measure })).toBeNull();
    const page = await listHistory(asViewer(actor), {});
    expect(page.hidden).toMatchObject([{ kata }]);
    expect(page.entries).toMatchObject([{ kind: 'attempt', attempt: { id: memory.id } }]);
    expect(await visibilityOfAttempt(asViewer(actor), memory.id)).toMatchObject({ kind: 'shown' });

    await database().attempt.update({ where: { id: memory.id }, data: { endedAt: minute(50), end: 'abandoned' } });
    expect(await visibilityOfAttempt(asViewer(actor), old.id)).toMatchObject({ kind: 'shown' });
    expect((await listHistory(asViewer(actor), {})).entries).toHaveLength(3);
  });
});

it('a learner finds none of another learner’s attempts and submissions', async () => {
  const owner = await someActor();
  const stranger = await someActor(true);
  const { id } = await someAttempt(database(), owner.id, timed);
  const submission = await submit(owner, id, 1);
  expect(await visibilityOfAttempt(asViewer(stranger), id)).toEqual({ kind: 'unknown' });
  expect(await visibilityOfSubmission(asViewer(stranger), submission.id)).toEqual({ kind: 'unknown' });
  expect(await visibilityOfAttempt(asViewer(stranger), 'no id')).toEqual({ kind: 'unknown' });
  expect(await visibilityOfSubmission(asViewer(stranger), 'no id')).toEqual({ kind: 'unknown' });
  expect(await selectOptionalTimeline(stranger, id, { measure })).toBeNull();
  expect((await listHistory(asViewer(stranger), {})).entries).toEqual([]);
});

it('a submission’s page shows the previous submission and the hints opened by then', async () => {
  const actor = await someActor();
  const { id } = await someAttempt(database(), actor.id, timed);
  const first = await submit(actor, id, 1);
  const second = await submit(actor, id, 5);
  const third = await submit(actor, id, 9);
  await database().hintUse.create({ data: { attemptId: id, hint: 1, openedAt: minute(4) } });
  await database().hintUse.create({ data: { attemptId: id, hint: 2, openedAt: minute(6) } });
  const submission = (await selectOptionalSubmission(asViewer(actor), second.id))!;
  const around = await selectSurroundings(asViewer(actor), submission);
  expect(around).toMatchObject({ previous: first.id, hintsBefore: 1 });
  expect(submission.limitMs).toBe(1_200_000);
  expect(around.others.map((row) => row.id)).toEqual([third.id, first.id]);
});

it('the history gives an analysis no language, although its drafts were saved with one', async () => {
  const actor = await someActor();
  const { id } = await someAttempt(database(), actor.id, { kata: 'outage-postmortem', incident: 'github-2018-10-21' });
  await draft(id, 1, 1, '');
  expect(await listAttempts(asViewer(actor), { limit: 1 })).toMatchObject([{ language: null }]);
  expect(await selectOptionalDraft(asViewer(actor), id, 1)).toMatchObject({ language: null });
});

it('a regraded submission describes its earlier verdict by rule titles, or as unfinished', async () => {
  const actor = await someActor();
  const attempt = await someAttempt(database(), actor.id, timed);
  const earlier = async (earlierVerdict: object) => {
    const { id: submissionId } = await submit(actor, attempt.id, 1, passedWith([]));
    const regrade = { submissionId, suite: 'newer', outcome: 'passed', at: minute(30), addedAt: minute(30) };
    await database().regrade.create({ data: { ...regrade, earlierVerdict } });
    return (await selectSurroundings(asViewer(actor), (await selectOptionalSubmission(asViewer(actor), submissionId))!))
      .regraded;
  };
  expect(await earlier(failedWith([], ['one-rule', 'another-rule']))).toMatchObject({
    outcome: 'failed',
    said: '“One rule”, “Another rule”',
  });
  const unfinished = { kind: 'crashed', error: 'Not started.', unfinished: true, stages: [{ outcome: 'held' }] };
  expect(await earlier(unfinished)).toMatchObject({ outcome: 'right-so-far', said: '' });
});
