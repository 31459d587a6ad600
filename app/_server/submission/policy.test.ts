import { expect, it } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { mayHandIn, maySee, mayTakeOver } from './policy.ts';

const actor = { id: 'a', name: 'Ada', email: 'a@example.test', operator: false };

it('shows only one’s own and shared work, even to an operator', () => {
  expect(maySee(actor, { accountId: 'a' }, { shared: false }).kind).toBe('allowed');
  expect(maySee(actor, { accountId: 'b' }, { shared: true }).kind).toBe('allowed');
  expect(maySee(actor, { accountId: 'b' }, { shared: false }).kind).toBe('denied');
  expect(maySee({ ...actor, operator: true }, { accountId: 'b' }, { shared: false }).kind).toBe('denied');
});

it('lets only the author take over, not even an operator', () => {
  expect(mayTakeOver(actor, { owner: 'a' }).kind).toBe('allowed');
  expect(mayTakeOver({ ...actor, operator: true }, { owner: 'b' }).kind).toBe('denied');
});

it('accepts the languages of a released kata', () => {
  const [kata] = catalogue;
  expect(mayHandIn({ ...kata!, status: 'open' }, 'typescript').kind).toBe('allowed');
  expect(mayHandIn({ ...kata!, status: 'coming' }, 'typescript').kind).toBe('denied');
  expect(mayHandIn({ ...kata!, languages: ['javascript'] }, 'typescript').kind).toBe('denied');
});
