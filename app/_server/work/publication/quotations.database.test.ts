import { expect, it } from 'vitest';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { withClock } from '#domain/clock.ts';
import { submitRest } from '#domain/work/attempt/end.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, deadlineAt, saved, started, startedAt } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { end } from '../attempt/requests.ts';
import { recordSelfAssessment } from '../review/record-review.ts';
import { selectOptionalWriting } from '../writing/queries.ts';
import { receiveRevision } from '../writing/standalone-texts.ts';
import { quotedIn } from './queries.ts';

withServerDatabase();

const { incident, quotation } = goodGithubAnalysis;
const soon = after(startedAt, 60_000);
const filler = 'Accept all cookies to go on reading this page, or choose which of them you like. '.repeat(30);
async function store(text: string): Promise<void> {
  const stored = { text: new TextEncoder().encode(text), importedAt: startedAt };
  await database().publisherText.upsert({ where: { incident }, create: { incident, ...stored }, update: stored });
}

/** An attempt in which a complete analysis was saved. */
async function written(actor: Actor): Promise<string> {
  const { id } = await started(actor, 'timed', startedAt, { kata: 'outage-postmortem', incident });
  await saved(actor, id, soon, { language: null, source: '', prose: goodGithubAnalysis });
  return id;
}

async function received(actor: Actor): Promise<string> {
  const attempt = await written(actor);
  const ended = await withClock(soon, () => end(actor, { attempt, as: 'handed-in' }));
  if (ended.kind !== 'ended' || ended.writing === null) throw new Error(JSON.stringify(ended));
  return ended.writing;
}

const quoted = async (actor: Actor, id: string) =>
  (await quotedIn(actor, (await selectOptionalWriting(actor, id))!))?.state;

it('an analysis is accepted even if the stored report lacks its quotation, and the reviewer is told', async () => {
  await store(filler);
  const actor = await someActor();
  const id = await received(actor);
  expect(await selectOptionalWriting(actor, id)).toMatchObject({
    state: { kind: 'waiting' },
    may: { selfAssess: true },
  });
  expect(await quoted(actor, id)).toBe('not-found');
});

it('a quotation’s status follows the currently stored report', async () => {
  await store(filler);
  const actor = await someActor();
  const id = await received(actor);
  await store(`${filler} They were ${quotation} for most calls.`);
  expect(await quoted(actor, id)).toBe('held');
  await database().publisherText.deleteMany();
  expect(await quoted(actor, id)).toBe('not-checked');
});

it('the deadline submits an analysis as finished even if its quotation is not found', async () => {
  await store(filler);
  const actor = await someActor();
  const id = await written(actor);
  const rest = await database().$transaction(async (transaction) =>
    submitRest(transaction, await transaction.attempt.findUniqueOrThrow({ where: { id } }), {
      by: 'deadline',
      at: deadlineAt,
      upTo: deadlineAt,
    }),
  );
  expect(rest).toMatchObject({ kind: 'handed-in', writing: expect.any(String) });
  expect(await database().writing.findMany({ where: { attemptId: id } })).toMatchObject([
    { by: 'deadline', complete: true },
  ]);
});

it('a learner resubmits a returned analysis even if its quotation is not found', async () => {
  await store(filler);
  const actor = await someActor();
  const writing = await received(actor);
  const marks = Object.fromEntries([1, 2, 3, 4, 5, 6].map((line) => [`q${line}`, 'missing']));
  expect(await recordSelfAssessment(actor, { writing, marks })).toMatchObject({ outcome: 'returned' });
  const prose = { ...goodGithubAnalysis, quotation: 'a line that stands in no report at all' };
  const again = await receiveRevision(actor, { writing, prose });
  expect(again).toMatchObject({ kind: 'accepted', complete: true });
});
