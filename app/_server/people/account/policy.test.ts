import { expect, it } from 'vitest';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayDismissOperator, mayMakePasswordLink, mayManageAccounts, mayRemoveAccount, maySignUp } from './policy.ts';

const operator: Actor = { id: 'o', name: 'Olga', email: 'o@example.test', operator: true };
const learner: Actor = { id: 'l', name: 'Lin', email: 'l@example.test', operator: false };

it('an operator can remove others, but not themselves', () => {
  expect(mayRemoveAccount(operator, learner.id).kind).toBe('allowed');
  expect(mayRemoveAccount(operator, operator.id).kind).toBe('denied');
});

it('an operator can dismiss another operator, but not themselves', () => {
  expect(mayDismissOperator(operator, learner.id).kind).toBe('allowed');
  expect(mayDismissOperator(operator, operator.id).kind).toBe('denied');
  expect(mayDismissOperator(learner, operator.id).kind).toBe('denied');
});

it('an operator can create a password link for others, but not for themselves', () => {
  expect(mayMakePasswordLink(operator, learner.id).kind).toBe('allowed');
  expect(mayMakePasswordLink(operator, operator.id).kind).toBe('denied');
  expect(mayMakePasswordLink(learner, learner.id).kind).toBe('denied');
});

it('a learner can neither list accounts nor remove any, even their own', () => {
  expect(mayManageAccounts(learner).kind).toBe('denied');
  expect(mayRemoveAccount(learner, operator.id).kind).toBe('denied');
  expect(mayRemoveAccount(learner, learner.id).kind).toBe('denied');
});

it('nobody can sign up before there is an operator, or while sign-up is closed', () => {
  expect(maySignUp({ isNew: true, signUp: 'open' }).kind).toBe('denied');
  expect(maySignUp({ isNew: false, signUp: 'closed' }).kind).toBe('denied');
  expect(maySignUp({ isNew: false, signUp: 'open' }).kind).toBe('allowed');
});
