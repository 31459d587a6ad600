import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { decodeText } from '#contract/text/codec.ts';
import { withConnection } from '#prisma/connect.ts';
import { poolSize } from '#prisma/connection.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database, databaseUrl } from '#server/database.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { quickSave } from './quick-save.ts';

withServerDatabase();

/** A learner with one revision, on which `save` builds. */
async function writer() {
  const actor = await someActor();
  const { id } = await someAttempt(database(), actor.id);
  const draft = { tab: randomUUID(), language: 'typescript', base: 1 };
  const save = (source: string, over = {}, attempt = id) =>
    quickSave(sessionFor(actor)!, attempt, { ...draft, source, ...over }, new Date());
  await save('first', { base: 0 });
  // The process reads a kata's texts for its first comparison, which would spread the saves over several batches.
  await readKataTexts('logical-clocks');
  async function stored(): Promise<string> {
    const last = await database().draft.findFirstOrThrow({ where: { attemptId: id }, orderBy: { revision: 'desc' } });
    return decodeText(last.source);
  }
  return { accountId: actor.id, id, save, stored };
}

it('saves that arrive together share one statement, and each learner keeps their own text', async () => {
  const writers = await Promise.all([writer(), writer(), writer()]);
  const texts = ['\0"\\ é', '', 'plain'];
  const statements = await statementsOf(() => Promise.all(writers.map(({ save }, at) => save(texts[at]!))));
  expect(statements).toHaveLength(1);
  expect(await Promise.all(writers.map(({ stored }) => stored()))).toEqual(texts);
});

it('a save gains nothing from the sessions in its batch, and only one of two rival tabs wins', async () => {
  const [owner, stranger, removed] = await Promise.all([writer(), writer(), writer()]);
  await database().account.update({ where: { id: removed.accountId }, data: { removedAt: new Date() } });
  const answers = await Promise.all([
    stranger.save('foreign', {}, owner.id),
    removed.save('late'),
    owner.save('one tab'),
    owner.save('another tab', { tab: randomUUID() }),
  ]);
  expect(answers).toMatchObject([null, null, { attempt: owner.id, revision: 2 }, null]);
  expect([await owner.stored(), await removed.stored()]).toEqual(['one tab', 'first']);
});

it.each(['Attempt', 'QuotaUse'])('a save whose row in %s is locked delays no other, and is stored', async (table) => {
  const [held, free] = await Promise.all([writer(), writer()]);
  await withConnection(databaseUrl(), async (client) => {
    await client.query(`begin; select from "${table}" where "accountId" = '${held.accountId}' for update`);
    const waiting = held.save('held');
    expect(await free.save('free')).toMatchObject({ revision: 2 });
    await client.query('commit');
    expect(await waiting).toMatchObject({ revision: 2 });
  });
  expect(await held.stored()).toBe('held');
});

it('saves to locked attempts leave connections for everybody else', async () => {
  const held = await Promise.all(Array.from({ length: poolSize }, writer));
  const free = await writer();
  await withConnection(databaseUrl(), async (client) => {
    await client.query(`begin; select from "Attempt" where id <> '${free.id}' for update`);
    const waiting = Promise.all(held.map(({ save }) => save('held')));
    for (const base of [1, 2, 3])
      expect(await free.save(`free ${base}`, { base })).toMatchObject({ revision: base + 1 });
    await client.query('commit');
    await waiting;
  });
  for (const { stored } of held) expect(await stored()).toBe('held');
});
