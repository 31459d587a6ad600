import { expect, test } from 'vitest';
import { unsavedWords } from './unsaved-words.ts';

const known = { revision: 1, savedAt: 1 };
const unsaved = { firstAt: 1, lastAt: 1 };

test('a learner who submits an unsaved draft learns why, and whether a retry can help', () => {
  expect(unsavedWords({ kind: 'saved', known })).toBeNull();
  expect(unsavedWords({ kind: 'dirty', known, unsaved })).toContain('Couldn’t save');
  const offline = { kind: 'offline', known, unsaved, tries: 1, retryAt: 1 } as const;
  expect(unsavedWords({ ...offline, trouble: { kind: 'unreachable' } })).toContain('Try again');
  const message = 'You’re signed out.';
  expect(unsavedWords({ ...offline, trouble: { kind: 'refused', message } })).toBe(message);
  expect(
    unsavedWords({ kind: 'too-large', known, unsaved: { firstAt: 0, lastAt: 0 }, message: 'Larger than 256 KiB.' }),
  ).toBe('Larger than 256 KiB.');
});
