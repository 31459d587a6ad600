import { expect, it } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { maySubmit, mayTakeOver } from './policy.ts';

const actor = { id: 'a', name: 'Ada', email: 'a@example.test', operator: false };

it('lets only the author take over, not even an operator', () => {
  expect(mayTakeOver(actor, { owner: 'a' }).kind).toBe('allowed');
  expect(mayTakeOver({ ...actor, operator: true }, { owner: 'b' }).kind).toBe('denied');
});

it('accepts the languages of a released kata', () => {
  const [kata] = catalogue;
  expect(maySubmit({ ...kata!, status: 'open' }, 'typescript').kind).toBe('allowed');
  expect(maySubmit({ ...kata!, status: 'coming' }, 'typescript').kind).toBe('denied');
  expect(maySubmit({ ...kata!, languages: ['javascript'] }, 'typescript').kind).toBe('denied');
});
