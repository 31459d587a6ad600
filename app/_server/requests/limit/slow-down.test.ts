import { expect, it } from 'vitest';
import { countedTries, freeTries, slowDownMs } from './slow-down.ts';

const after = (tries: number) => ({ kind: 'taken', left: countedTries - tries, resetsInMs: 1 }) as const;

it('sign-in does not delay a typo, and delays continued guessing briefly', () => {
  expect(slowDownMs(after(10), freeTries.account)).toBe(0);
  expect(slowDownMs(after(15), freeTries.account)).toBe(500);
  expect(slowDownMs(after(900), freeTries.account)).toBe(5000);
  expect(slowDownMs({ kind: 'exceeded', retryInMs: 1 }, freeTries.account)).toBe(5000);
});

it('a large class behind one address signs in without delay', () => {
  expect(slowDownMs(after(300), freeTries.address)).toBe(0);
});
