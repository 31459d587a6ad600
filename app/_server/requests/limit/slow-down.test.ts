import { expect, it } from 'vitest';
import { countedTries, freeTries, slowDownMs } from './slow-down.ts';

it('sign-in does not delay a typo, and delays continued guessing briefly', () => {
  expect(slowDownMs(10, freeTries.account)).toBe(0);
  expect(slowDownMs(15, freeTries.account)).toBe(500);
  expect(slowDownMs(900, freeTries.account)).toBe(5000);
  expect(slowDownMs(countedTries, freeTries.account)).toBe(5000);
});

it('a large class behind one address signs in without delay', () => {
  expect(slowDownMs(300, freeTries.address)).toBe(0);
});
