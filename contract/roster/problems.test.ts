import { expect, it } from 'vitest';
import { findProblems } from './problems.ts';
import type { RosterRow } from './row.ts';

const problemsOf = (...emails: string[]) =>
  findProblems(
    emails.map((email, index) => ({ row: index + 1, name: '', email }) as RosterRow),
    new Set(),
  ).map((problem) => problem?.message);

it('a roster takes the addresses that sign-up takes', () => {
  expect(problemsOf('admin@localhost', 'ada@campus', 'r&d@example.org')).toEqual([undefined, undefined, undefined]);
});

it('the preview flags a domain that lacks the dot of the roster’s other addresses', () => {
  const slip = 'The domain is missing a dot.';
  expect(problemsOf('a@example', 'b@example.org', 'c@exampleorg')).toEqual([slip, undefined, slip]);
});

it('two spellings of one domain are one address', () => {
  expect(problemsOf('ada@bücher.example', 'ada@xn--bcher-kva.example')).toEqual([undefined, 'Same email as row 1.']);
});
