import { expect, it } from 'vitest';
import type { StoredFailure } from '#domain/work/regrade/stored-failures.ts';
import { reportText } from './regrade.ts';

const failure: StoredFailure = {
  id: '01a2',
  name: 'Ada Lovelace',
  email: 'ada@example.test',
  kata: 'raft-election',
  part: null,
  at: new Date('2026-03-01T10:05:00Z'),
  outcome: 'failed',
  said: 'leader-elected',
  worth: 'counts',
};
const nothing = { judged: 0, left: 0, unjudged: [], gains: [], settled: [], staged: [], points: [] };

it('the report names who gains which pass, and what the old verdict said', () => {
  expect(
    reportText({
      ...nothing,
      judged: 12,
      gains: [failure, { ...failure, kata: 'logical-clocks', part: 'process', said: '' }],
    }),
  ).toBe(
    `Ada Lovelace <ada@example.test>
  raft-election, submitted on 2026-03-01 at 10:05 UTC
    was   failed: leader-elected
    now   passed (timed, within the time limit)
  logical-clocks, submitted on 2026-03-01 at 10:05 UTC
    was   failed
    now   passed the clock rules only (timed, within the time limit)

Rejudged 12 submissions. 2 passes for 1 learner.
Nobody’s points change.`,
  );
});

it('a learner’s error message stays on one line of the report', () => {
  const said = `\u001b[2J\nAdded 9 passes.${'!'.repeat(1000)}`;
  const lines = reportText({ ...nothing, gains: [{ ...failure, said }] }).split('\n');
  expect(lines[2]).toMatch(/^ {4}was {3}failed: Added 9 passes\.!+…$/);
});

it('the report mentions internal errors and an early end', () => {
  const text = reportText({ ...nothing, judged: 1, left: 1, unjudged: ['01a2'] });
  expect(text).toContain('The judge hit an internal error on 1 submission');
  expect(text).toContain('Stopped with 1 submission left.');
});

it('the report says whose points change and where an adjustment stands, with each name on one line', () => {
  const risen = {
    cohort: { id: '1', name: 'Spring\u001b[2J\r\nterm' },
    learner: { id: '2', name: '\u202eAda\u2028Lovelace\u0007', email: 'ada@example.test' },
    assignment: 'raft-election',
    kata: 'raft-election',
    title: 'Raft',
    outOf: 20,
    from: 0,
    to: 6.67,
    adjusted: false,
    earned: { from: 0, to: 6.67 },
  };
  const adjusted = { ...risen, cohort: { id: '3', name: 'Autumn' }, from: 2, to: 2, adjusted: true };
  expect(reportText({ ...nothing, judged: 1, staged: ['01a2'], points: [risen, adjusted] })).toBe(
    `Points in Spring term
  raft-election, from 0 to 6.67 of 20: Ada Lovelace <ada@example.test>

Points in Autumn
  raft-election, stays at the adjusted 2 of 20 (the work goes from 0 to 6.67): Ada Lovelace <ada@example.test>

Rejudged 1 submission. No new passes.
New stages for 1 submission that did not pass.
More points for 1 learner.`,
  );
});
