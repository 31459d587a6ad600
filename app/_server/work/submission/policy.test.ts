import { expect, it } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { maySubmit, mayTakeOver } from './policy.ts';

const actor = { id: 'a', name: 'Ada', email: 'a@example.test', operator: false };

it('only the code’s author can take over its execution, and an operator cannot', () => {
  expect(mayTakeOver(actor, { owner: 'a' }).kind).toBe('allowed');
  expect(mayTakeOver({ ...actor, operator: true }, { owner: 'b' }).kind).toBe('denied');
});

it('a learner can submit only in one of the kata’s languages', () => {
  const [kata] = catalogue;
  expect(maySubmit(kata!, 'typescript').kind).toBe('allowed');
  expect(maySubmit({ ...kata!, languages: ['javascript'] }, 'typescript').kind).toBe('denied');
});
