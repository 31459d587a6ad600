import { expect, it, vi } from 'vitest';
import { z } from 'zod';
import { denied } from '#domain/decision.ts';
import { formAction, type FormSteps } from './form-action.ts';

const ada = { address: 'ada' };
type Steps = FormSteps<{ name: string }, typeof ada>;

const steps = (over: Partial<Steps> = {}): Steps => ({
  schema: z.object({ name: z.string('Give a name.').min(1, 'Give a name.') }),
  who: async () => ada,
  act: async () => ({ kind: 'done', message: 'Done.' }),
  ...over,
});

const answerForm = (given: Steps, data: FormData) => formAction(given)({ kind: 'idle' }, data);

const form = (fields: [string, string | Blob][]): FormData => {
  const data = new FormData();
  for (const [name, value] of fields) data.append(name, value);
  return data;
};

it('a form action gets its sender and the parsed fields', async () => {
  const act = vi.fn(steps().act);
  const data = form(Object.entries({ name: 'x', $ACTION_ID: 'y' }));
  expect(await answerForm(steps({ act }), data)).toEqual({ kind: 'done', message: 'Done.' });
  expect(act).toHaveBeenCalledExactlyOnceWith(ada, { name: 'x' }, undefined);
});

it('a refused form names the wrong field and keeps the typed values, except secrets', async () => {
  const fields = { name: '', email: 'e', password: 'p', current: 'c', token: 't' };
  expect(await answerForm(steps(), form(Object.entries(fields)))).toEqual({
    kind: 'refused',
    message: 'Give a name.',
    field: 'name',
    values: { name: '', email: 'e' },
  });
});

it.each([
  ['a file', [['name', new Blob(['x'])]]],
  [
    'a field twice',
    [
      ['name', 'x'],
      ['name', 'y'],
    ],
  ],
  ['nothing', []],
] as [string, [string, string | Blob][]][])('a form action does not take %s for a field', async (_what, fields) => {
  expect(await answerForm(steps(), form(fields))).toMatchObject({ kind: 'refused', field: 'name' });
});

it('a form action does nothing that the policy denies', async () => {
  const act = vi.fn(steps().act);
  const outcome = await answerForm(steps({ act, may: (who) => denied(`Not ${who.address}.`) }), form([['name', 'x']]));
  expect(outcome).toEqual({ kind: 'refused', message: 'Not ada.', values: { name: 'x' } });
  expect(act).not.toHaveBeenCalled();
});

it('a form action refuses an invalid form before it identifies the sender', async () => {
  const who = vi.fn(steps().who);
  await answerForm(steps({ who }), form([]));
  expect(who).not.toHaveBeenCalled();
});

it('a refused form returns at most 1,000 characters of a typed value', async () => {
  const answer = await answerForm(steps(), form(Object.entries({ name: '', email: 'e'.repeat(30_000) })));
  expect(answer).toMatchObject({ kind: 'refused', values: { email: 'e'.repeat(1000) } });
});
