import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { draftSchema } from '#contract/attempt/draft.ts';
import { newestDraftSchema } from '#contract/attempt/newest-draft.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { answerDraftText } from './requests.ts';
import { saveDraft } from './save.ts';

withServerDatabase();

const ask = (actor: Actor | null, attempt: string, revision: string) =>
  answerDraftText(sessionFor(actor), attempt, new Request(`http://test/api/drafts/${attempt}?revision=${revision}`));

async function written(): Promise<{ actor: Actor; attempt: string }> {
  const actor = await someActor();
  const { id } = await someAttempt(database(), actor.id, {});
  const content = { tab: randomUUID(), base: 0, language: 'typescript', source: 'first', prose: { argument: 'why' } };
  await saveDraft(actor, { attempt: id }, content);
  return { actor, attempt: id };
}

it('an editor can fetch a revision that another editor wrote', async () => {
  const { actor, attempt } = await written();
  const answer = await ask(actor, attempt, '1');
  expect(answer.headers.get('cache-control')).toBe('no-store');
  expect(draftSchema.parse(await answer.json())).toMatchObject({
    revision: 1,
    source: 'first',
    prose: { argument: 'why' },
  });
});

it('another learner’s draft gives a 404, and so does a merged or missing revision', async () => {
  const { actor, attempt } = await written();
  expect((await ask(await someActor(), attempt, '1')).status).toBe(404);
  for (const revision of ['2', '0', '-1', '1.5', 'x', ''])
    expect((await ask(actor, attempt, revision)).status).toBe(404);
  expect((await ask(actor, 'no-uuid', '1')).status).toBe(404);
  expect((await ask(null, attempt, '1')).status).toBe(401);
});

const askNewest = async (actor: Actor, attempt: string, query = '') => {
  const url = `http://test/api/drafts/${attempt}`;
  const answer = await answerDraftText(sessionFor(actor), attempt, new Request(url + query));
  return answer.status === 200 ? newestDraftSchema.parse(await answer.json()) : answer.status;
};

it('an opening editor gets the newest work in every language, and the attempt’s state', async () => {
  const { actor, attempt } = await written();
  const again = { tab: randomUUID(), base: 1, language: 'javascript', source: 'second', prose: { argument: 'why' } };
  await saveDraft(actor, { attempt }, again);
  expect(await askNewest(actor, attempt)).toMatchObject({
    draft: { revision: 2, source: 'second' },
    work: {
      language: 'javascript',
      sources: { typescript: 'first', javascript: 'second' },
      prose: { argument: 'why' },
    },
    attempt: { state: { kind: 'open' }, draft: { revision: 2 } },
  });
  await database().attempt.update({ where: { id: attempt }, data: { end: 'handed_in', endedAt: new Date() } });
  expect(await askNewest(actor, attempt)).toMatchObject({ attempt: { state: { kind: 'ended', end: 'handed-in' } } });
  expect(await askNewest(await someActor(), attempt)).toBe(404);
});

it('an editor that expects no draft costs one statement, and still gets one that exists', async () => {
  const ada = await someActor();
  const { id } = await someAttempt(database(), ada.id, {});
  expect(await statementsOf(() => askNewest(ada, id, '?brief'))).toHaveLength(1);
  expect(await askNewest(ada, id, '?brief')).toMatchObject({ draft: null, attempt: { state: { kind: 'open' } } });
  const { actor, attempt } = await written();
  expect(await askNewest(actor, attempt, '?brief')).toEqual(await askNewest(actor, attempt));
  expect(await askNewest(actor, id, '?brief')).toBe(404);
});

it('an attempt has no draft before its first save', async () => {
  const actor = await someActor();
  const { id } = await someAttempt(database(), actor.id, {});
  expect(await askNewest(actor, id)).toMatchObject({ draft: null, attempt: { draft: null } });
});
