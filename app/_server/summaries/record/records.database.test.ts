import { expect, it } from 'vitest';
import { encodeWriting } from '#domain/writing/texts.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import { makeRecord, selectOwnRecord, selectSharedRecord, withdrawRecord } from './records.ts';

withServerDatabase();

async function make(actor: Actor): Promise<string> {
  const made = await makeRecord(actor);
  if (made.kind === 'refused') throw new Error(made.message);
  return made.token;
}

it('a record is refused while a requirement is open', async () => {
  const actor = await someActor();
  expect(await makeRecord(actor)).toMatchObject({ kind: 'refused' });
  expect(await selectOwnRecord(actor)).toBeNull();
});

it('a record is created once, opens for anyone with its link, and shows a name but no email', async () => {
  const actor = await someActor();
  await completeAlone(actor);
  const tokens = await Promise.all([make(actor), make(actor), make(actor)]);
  expect(new Set(tokens).size).toBe(1);
  expect(Buffer.from(tokens[0]!, 'base64url')).toHaveLength(16);
  const shared = await selectSharedRecord(tokens[0]!, 'there');
  expect(shared).toMatchObject({ kind: 'valid', record: { name: 'Somebody', holds: true } });
  const requirements = [2, 1, 1, 2, 4].map((count) => ({ entries: Array<object>(count).fill({}) }));
  expect(shared).toMatchObject({ record: { kind: 'completion', requirements } });
  expect(JSON.stringify(shared)).not.toContain(actor.email);
});

it('a record says which entries have changed and which are gone', async () => {
  const actor = await someActor();
  const { sentences } = await completeAlone(actor);
  const token = await make(actor);
  const checks = async () => {
    const shared = await selectSharedRecord(token, 'there');
    if (shared.kind !== 'valid' || shared.record.kind !== 'completion') throw new Error(shared.kind);
    const all = shared.record.requirements.flatMap(({ entries }) => entries.map(({ check }) => check));
    return { holds: shared.record.holds, not: all.filter((check) => check !== 'holds') };
  };
  const text = encodeWriting({ kind: 'explanation', sentence: 'Something else.' });
  await database().writing.update({ where: { id: sentences[0] }, data: { text } });
  expect(await checks()).toEqual({ holds: false, not: ['differs'] });
  await database().review.deleteMany({ where: { writingId: sentences[0] } });
  await database().writing.delete({ where: { id: sentences[0] } });
  expect(await checks()).toEqual({ holds: false, not: ['not-found'] });
  const verdict = { kind: 'failed', suite: '41bd07e9ab12', traceHash: '9a0c2f77', violations: [] };
  await database().submission.updateMany({ where: { accountId: actor.id, kata: 'raft-election' }, data: { verdict } });
  expect(await checks()).toEqual({ holds: false, not: ['differs', 'not-found'] });
});

it('a record still holds if a time zone has shifted its submissions, but not after another change of time', async () => {
  const actor = await someActor();
  await completeAlone(actor);
  const token = await make(actor);
  const move = (by: string) => database().$executeRaw`
    update "Submission" set "createdAt" = "createdAt" + ${by}::interval where "accountId" = ${actor.id}::uuid`;
  await move('-5 hours -45 minutes');
  expect(await selectSharedRecord(token, 'there')).toMatchObject({ record: { holds: true } });
  await move('1 minute');
  expect(await selectSharedRecord(token, 'there')).toMatchObject({ record: { holds: false } });
});

it('a record no longer vouches for a pass whose attempt was given up afterwards', async () => {
  const actor = await someActor();
  await completeAlone(actor);
  const token = await make(actor);
  await database().attempt.updateMany({
    where: { accountId: actor.id, kata: 'raft-election' },
    data: { end: 'abandoned' },
  });
  expect(await selectSharedRecord(token, 'there')).toMatchObject({ record: { holds: false } });
});

it('a record never says how much was pasted, and an older one that stored it still holds', async () => {
  const actor = await someActor();
  await completeAlone(actor);
  await database().submission.updateMany({ where: { accountId: actor.id }, data: { pastedPercent: 94 } });
  const token = await make(actor);
  const stored = JSON.stringify((await database().completionRecord.findUniqueOrThrow({ where: { token } })).evidence);
  expect(stored).not.toContain('pasted');
  const older = stored.replaceAll('"traceHash":', '"pastedPercent":94,"traceHash":');
  expect(older.match(/pastedPercent/g)).toHaveLength(4);
  const evidence = JSON.parse(older) as Prisma.InputJsonValue;
  await database().completionRecord.update({ where: { token }, data: { evidence } });
  const shared = await selectSharedRecord(token, 'there');
  expect(shared).toMatchObject({ kind: 'valid', record: { holds: true } });
  expect(JSON.stringify(shared)).not.toContain('pasted');
});

it('only its owner can withdraw a record, for good, and a new one has another link', async () => {
  const actor = await someActor();
  const other = await someActor();
  await completeAlone(actor);
  const token = await make(actor);
  expect(await withdrawRecord(other, token)).toMatchObject({ kind: 'refused' });
  expect(await withdrawRecord(actor, { not: 'a token' })).toMatchObject({ kind: 'refused' });
  expect(await selectSharedRecord(token, 'there')).toMatchObject({ kind: 'valid' });
  expect(await withdrawRecord(actor, token)).toEqual({ kind: 'withdrawn' });
  expect(await withdrawRecord(actor, token)).toEqual({ kind: 'withdrawn' });
  expect(await selectSharedRecord(token, 'there')).toEqual({ kind: 'withdrawn' });
  const next = await make(actor);
  expect(next).not.toBe(token);
  expect(await selectSharedRecord(token, 'there')).toEqual({ kind: 'withdrawn' });
});

it('a record is withdrawn when its owner is removed, and is never valid for a removed owner', async () => {
  const actor = await someActor();
  const other = await someActor();
  const early = await someActor();
  for (const one of [actor, other, early]) await completeAlone(one);
  const token = await make(actor);
  const others = await make(other);
  const earlier = await make(early);
  expect(await removeAndEndSessions(database(), actor.id, null)).toBe(true);
  expect(await selectOwnRecord(actor)).toBeNull();
  expect(await selectSharedRecord(token, 'there')).toEqual({ kind: 'withdrawn' });
  expect(await selectSharedRecord(others, 'there')).toMatchObject({ kind: 'valid' });
  await database().account.update({ where: { id: early.id }, data: { removedAt: new Date() } });
  expect(await selectSharedRecord(earlier, 'there')).toEqual({ kind: 'withdrawn' });
});

it('all invalid record links get the same answer, and repeated guesses are stopped', async () => {
  const hostile = ['', 'a', 'A'.repeat(22), 'A'.repeat(100_000), "' or 1=1 --", '\u0000', '../../people'];
  for (const token of hostile) expect(await selectSharedRecord(token, 'elsewhere')).toEqual({ kind: 'unknown' });
  for (let at = hostile.length; at < 300; at += 1) await selectSharedRecord('a', 'elsewhere');
  expect(await selectSharedRecord('a', 'elsewhere')).toMatchObject({ kind: 'too-many' });
  expect(await selectSharedRecord('a', 'another')).toEqual({ kind: 'unknown' });
});
