import { expect, test } from 'vitest';
import { standard } from '#content/standing/standard.ts';
import { whatWasAsked, whoAssessed, whoIssued } from './plain-words.ts';

const accepted = (by: string | null) => ({
  kind: 'explanation' as const,
  kata: 'raft-election',
  writing: { id: '', at: '', words: 9, hash: '', accepted: { at: '', by } },
});
const said = (...readers: (string | null)[]) => whoAssessed(readers.map(accepted)).replaceAll(/[\u2068\u2069]/g, '');

test('the record explains every requirement without the site’s jargon', () => {
  for (const { number } of standard) expect(whatWasAsked(number)!.task).not.toMatch(/kata|schedule|suite|invariant/i);
});

test('the record names its issuer by the site’s public address', () => {
  expect(whoIssued('https://dojo.cs.example.edu')).toBe('the Quorum Dojo site at dojo.cs.example.edu');
  expect(whoIssued('')).toBe('this Quorum Dojo site');
});

test('the record names the reviewers of the written work, or says that there were none', () => {
  expect(said(null, null)).toContain('No instructor accepted it.');
  expect(said('A', 'A')).toBe('A, an instructor on this site, reviewed the written work.');
  expect(said('A', null, 'B')).toBe(
    'A and B, instructors on this site, accepted 2 of the 3 texts. The holder assessed the rest against an answer key.',
  );
});

test('the record says that nobody checked an outage of the holder’s own choice, unless an instructor did', () => {
  const attempt = { id: '', number: 1, mode: 'timed' } as const;
  const wordsOn = (incident: string, by: string | null) =>
    whoAssessed([{ ...accepted(by), kind: 'analysis', incident, attempt, usedMs: 0 }]);
  const personal = 'personal-01a2bfc7-e825-711b-bba0-a211b9969128';
  expect(wordsOn(personal, null)).toContain('one analysis had no key, so nobody checked it');
  expect(wordsOn(personal, 'A') + wordsOn('github-2018-10-21', null)).not.toContain('nobody');
});
