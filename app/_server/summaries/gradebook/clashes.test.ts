import { expect, test } from 'vitest';
import { exportCaveats } from './caveats.ts';
import type { GradebookRow, Student } from './gradebook.ts';
import { brightspaceCsv, canvasCsv, moodleCsv } from './lms-layouts.ts';
import { plainCsv } from './plain.ts';
import { grade, someGradebook, zoe } from './testing/some-gradebook.ts';

const owner = { ...zoe, name: 'Zoë', studentId: 'S41', username: 'zm@login.test' };
const stranger = {
  id: 'max',
  name: 'Max',
  email: 'max@example.test',
  studentId: null,
  username: null,
  section: null,
  offRoster: true,
  invited: false,
  left: false,
  grades: [grade('raft-election'), grade('election-on-etcd')],
};

const filesOf = (...rows: GradebookRow[]): string[] =>
  [canvasCsv, moodleCsv, brightspaceCsv].map((layout) => layout(someGradebook({ rows })));

test.each<[string, Partial<Student>]>([
  [owner.email, { email: owner.email }],
  [owner.username, { email: owner.username }],
  [`#${owner.username}`, { email: `#${owner.username}` }],
  ['s41', { studentId: 's41', invited: true }],
  ['ZM@login.test', { username: 'ZM@login.test', invited: true }],
])('the person on the roster keeps %s, and the export names the other', (identifier, claim) => {
  const other = { ...stranger, ...claim };
  expect(filesOf(owner, other)).toEqual(filesOf(owner));
  expect(filesOf(other, owner)).toEqual(filesOf(owner));
  const gradebook = someGradebook({ rows: [other, owner] });
  expect(exportCaveats(gradebook)).toMatchObject({ offRoster: [{ name: 'Max' }], clashes: [] });
  expect(plainCsv(gradebook)).toContain(`not on the roster, shares ${identifier} with Zoë`);
});

test.each<[string, Partial<Student>]>([
  ['offRoster', {}],
  ['offRoster', { invited: true, studentId: 'S42', left: true }],
  ['formulaLike', { offRoster: false, email: '=max@example.test' }],
  ['formulaLike', { offRoster: false, email: "-cmd|'x'!a1@example.test" }],
  ['formulaLike', { offRoster: false, studentId: '+SUM(A1)' }],
  ['formulaLike', { offRoster: false, username: 'max;=A1' }],
])('the platforms’ files leave out a learner whom the menu names as %s: %j', (reason, details) => {
  const rows = [owner, { ...stranger, ...details }];
  expect(filesOf(...rows)).toEqual(filesOf(owner));
  expect(exportCaveats(someGradebook({ rows }))).toMatchObject({
    [reason]: [{ name: 'Max' }],
    left: [],
    withoutId: [],
  });
  expect(exportCaveats(someGradebook({ rows }), true).formulaLike, 'unless grades go out by themselves').toEqual([]);
});

test('a listed learner without an ID stays in the files, and the menu names them', () => {
  const rows = [owner, { ...stranger, offRoster: false, invited: true }];
  for (const file of filesOf(...rows)) expect(file).toContain(stranger.email);
  expect(exportCaveats(someGradebook({ rows })).withoutId).toMatchObject([{ name: 'Max' }]);
});

test.each(['#', "'"])('without a roster, a learner keeps their address against a copy that starts with %s', (sign) => {
  const learner = { ...stranger, offRoster: false };
  expect(filesOf({ ...learner, id: 'eve', name: 'Eve', email: sign + learner.email }, learner)).toEqual(
    filesOf(learner),
  );
});

test('a student without grades does not get a stranger’s', () => {
  const { grades: _, ...student } = owner;
  expect(filesOf({ ...student, ungraded: 'not shared' }, { ...stranger, email: owner.email })).toEqual(filesOf());
});

test('if the roster gives two people one ID, the export leaves out both and names them', () => {
  const rows = [owner, { ...stranger, studentId: 'S41', offRoster: false, invited: true }];
  expect(filesOf(...rows)).toEqual(filesOf());
  expect(exportCaveats(someGradebook({ rows })).clashes.map(({ name }) => name)).toEqual(['Zoë', 'Max']);
});

test('one person’s student ID may be another’s username', () => {
  const rows = [owner, { ...stranger, username: 'S41', offRoster: false, invited: true }];
  expect(exportCaveats(someGradebook({ rows })).clashes).toEqual([]);
});
