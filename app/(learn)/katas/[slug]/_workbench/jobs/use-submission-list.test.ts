import { expect, it } from 'vitest';
import { outdatesPage } from './use-submission-list.ts';

const open = { id: 'second', state: { kind: 'open' }, passed: null } as const;
const passed = { submission: 'one', at: new Date(0), usedMs: 1, inTime: true, part: null };
const expired = { kind: 'ended', end: 'expired', endedAt: new Date(0) } as const;
const failure = { attempt: 'second', outcome: 'failed' } as const;
const pass = { attempt: 'second', outcome: 'passed' } as const;

it.each([
  ['a failure', [open], [failure]],
  ['a failure after an earlier attempt’s pass', [open], [failure, { ...pass, attempt: 'first' }]],
  ['a second pass', [{ ...open, passed }], [pass, pass]],
])('%s changes only the list of submissions', (_what, attempts, submissions) => {
  expect(outdatesPage({ attempts, named: false }, submissions)).toBe(false);
});

it.each([
  ['a first pass', [open], [pass]],
  ['a first pass from another tab', [open], [failure, pass]],
  ['a verdict after the attempt’s end', [{ ...open, state: expired }], [failure]],
  ['work that opened another attempt', [open], [{ ...failure, attempt: 'third' }]],
  ['work that opened the first attempt', [], [failure]],
])('%s outdates the whole page', (_what, attempts, submissions) => {
  expect(outdatesPage({ attempts, named: false }, submissions)).toBe(true);
});

it('any verdict outdates a page that was rendered for a named submission', () => {
  expect(outdatesPage({ attempts: [open], named: true }, [failure])).toBe(true);
});
