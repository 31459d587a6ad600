import { expect, it, vi } from 'vitest';
import { idle } from '#contract/site/form-state.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { createTokenByForm } from './actions.ts';
import { listOfferedScopes } from './tokens.ts';

const asking = vi.hoisted(() => ({ actor: null as Actor | null }));
vi.mock('#server/requests/session/session.ts', () => ({ requireActor: async () => asking.actor }));

withServerDatabase();

const isOffered = async (actor: Actor) => (await listOfferedScopes(actor)).includes('push');

it('the site offers the scope push only to operators and to those who lead an open cohort', async () => {
  const { cohortId, instructor, member } = await someTerm();
  const others = [
    await member('Learner'),
    await member('Assistant', { role: 'instructor', assistant: true }),
    await member('Gone', { role: 'instructor', leftAt: new Date() }),
  ];
  const offers = await Promise.all([instructor, await someActor(true), ...others].map(isOffered));
  expect(offers).toEqual([true, true, false, false, false]);
  await database().cohort.update({ where: { id: cohortId }, data: { archivedAt: new Date() } });
  expect(await isOffered(instructor)).toBe(false);
});

it('the form refuses a scope that it did not offer', async () => {
  asking.actor = await someActor();
  const data = new FormData();
  for (const [name, value] of Object.entries({ name: 'CI', scope: 'push', days: '30', current: 'a password' }))
    data.set(name, value);
  expect(await createTokenByForm(idle, data)).toMatchObject({ message: expect.stringContaining('can push katas') });
});
