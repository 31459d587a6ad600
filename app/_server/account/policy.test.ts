import { expect, it } from 'vitest';
import type { Actor } from '../session/actor.ts';
import { mayDismissOperator, mayMakePasswordLink, mayManageAccounts, mayRemoveAccount, maySignUp } from './policy.ts';

const operator: Actor = { id: 'o', name: 'Olga', email: 'o@example.test', operator: true };
const learner: Actor = { id: 'l', name: 'Lin', email: 'l@example.test', operator: false };

it('lets an operator remove others, but not themselves', () => {
  expect(mayRemoveAccount(operator, learner.id).kind).toBe('allowed');
  expect(mayRemoveAccount(operator, operator.id).kind).toBe('denied');
});

it('lets an operator dismiss another operator, and never themself', () => {
  expect(mayDismissOperator(operator, learner.id).kind).toBe('allowed');
  expect(mayDismissOperator(operator, operator.id).kind).toBe('denied');
  expect(mayDismissOperator(learner, operator.id).kind).toBe('denied');
});

it('lets an operator create a password link for others, but not for themselves', () => {
  expect(mayMakePasswordLink(operator, learner.id).kind).toBe('allowed');
  expect(mayMakePasswordLink(operator, operator.id).kind).toBe('denied');
  expect(mayMakePasswordLink(learner, learner.id).kind).toBe('denied');
});

it('lets a learner see and remove nobody, themself included', () => {
  expect(mayManageAccounts(learner).kind).toBe('denied');
  expect(mayRemoveAccount(learner, operator.id).kind).toBe('denied');
  expect(mayRemoveAccount(learner, learner.id).kind).toBe('denied');
});

it('lets nobody sign up before the installation has its operator, or while sign-up is closed', () => {
  expect(maySignUp({ isNew: true, signUp: 'open' }).kind).toBe('denied');
  expect(maySignUp({ isNew: false, signUp: 'closed' }).kind).toBe('denied');
  expect(maySignUp({ isNew: false, signUp: 'open' }).kind).toBe('allowed');
});
