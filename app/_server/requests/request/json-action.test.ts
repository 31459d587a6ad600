import { afterEach, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { allowed, denied } from '#domain/decision.ts';
import { refused, signedOut } from '#server/refusal.ts';
import { limits } from '../limit/limits.ts';
import { answerJson } from './json-action.ts';

const ada = { id: 'ada', name: 'Ada', email: 'ada@example.test', operator: false };
const shelf = new Map(Object.entries({ mine: { owner: 'ada' }, theirs: { owner: 'grace' } }));

const borrow = {
  schema: z.object({ book: z.string('Name a book.') }),
  find: { subject: (_actor: unknown, { book }: { book: string }) => shelf.get(book), orSay: 'Book not found.' },
  may: ({ id }: typeof ada, _input: unknown, { owner }: { owner: string }) =>
    owner === id ? allowed : denied('Not yours.'),
  limit: 'attempts' as const,
  act: async (...given: unknown[]) => ({ kind: 'done', given }),
};

const triesLeft = () => vi.spyOn(limits.attempts, 'take').mockResolvedValue({ kind: 'taken', left: 1, resetsInMs: 1 });
afterEach(() => vi.restoreAllMocks());

it('a JSON action counts a try for the actor, then acts on the parsed input and its subject', async () => {
  const take = triesLeft();
  const answer = await answerJson(borrow, ada, { book: 'mine', unknown: 1 });
  expect(answer).toEqual({ kind: 'done', given: [ada, { book: 'mine' }, { owner: 'ada' }] });
  expect(take).toHaveBeenCalledExactlyOnceWith('ada');
});

it.each([
  ['invalid input, even from a signed-out user', null, {}, 'Name a book.'],
  ['a signed-out user, without revealing what exists', null, { book: 'none' }, signedOut.message],
  ['a subject that does not exist', ada, { book: 'none' }, 'Book not found.'],
  ['what the policy denies', ada, { book: 'theirs' }, 'Not yours.'],
])('a JSON action refuses %s, and counts no try', async (_what, actor, given, message) => {
  const take = triesLeft();
  expect(await answerJson(borrow, actor, given)).toEqual(refused(message));
  expect(take).not.toHaveBeenCalled();
});

it('a JSON action says how long to wait when the limit is exceeded, and does not act', async () => {
  vi.spyOn(limits.attempts, 'take').mockResolvedValue({ kind: 'exceeded', retryInMs: 40_000 });
  const act = vi.fn(borrow.act);
  const answer = await answerJson({ ...borrow, act }, ada, { book: 'mine' });
  expect(answer).toEqual(refused('Too many attempts started. Try again in 40 seconds.'));
  expect(act).not.toHaveBeenCalled();
});

it('a JSON action can choose its answers to invalid input and to a signed-out user', async () => {
  const own = { ...borrow, invalid: 'Reload.', signedOut: refused('Later.') };
  expect(await answerJson(own, ada, {})).toEqual(refused('Reload.'));
  expect(await answerJson(own, null, { book: 'mine' })).toEqual(refused('Later.'));
});

it('a JSON action can report a missing session before invalid input', async () => {
  expect(await answerJson({ ...borrow, signedOutFirst: true }, null, {})).toEqual(signedOut);
});

it('a JSON action refuses input that repeats one value until it is huge, before the schema sees it', async () => {
  const check = vi.fn(() => true);
  const checked = { schema: z.unknown().refine(check), act: async () => 'done' };
  const circular: unknown[] = [];
  circular.push(circular);
  for (const given of [Array<string>(900).fill('x'.repeat(100_000)), circular])
    expect(await answerJson(checked, null, given)).toMatchObject({ message: expect.stringContaining('too large') });
  expect(check).not.toHaveBeenCalled();
});
