/** Lists that say who is not a learner by a label above some rows, or beside a name. */
import { expect, it } from 'vitest';
import { readText } from './read-roster.ts';
import { d, linesOf, n, nneka, t, tomas } from './testing/lines.ts';

const people = [`Nneka Okafor,${n}`, `Tomás Ruiz,${t}`];
const read = (...lines: string[]) =>
  linesOf(readText(lines.join('\n'))).filter((line) => !line.endsWith('Not a person'));

it.each([
  ['Instructors', 'Learners'],
  ['Teachers', 'Classmates'],
  ['Dozent', 'Teilnehmer'],
  ['Waitlist', 'Enrolled'],
  ['Dropped', 'Section B'],
])('an import sets aside the people under %j, but not those under %j', (first, second) => {
  const expected = [`Dale Whitlock: ${first}`, nneka, tomas];
  expect(read('Name,Email', `${first},`, `Dale Whitlock,${d}`, `${second},`, ...people)).toEqual(expected);
  expect(read(first, 'Name,Email', `Dale Whitlock,${d}`, '', second, 'Name,Email', ...people)).toEqual(expected);
});

it('an import keeps reading people under “Dropped” as dropped after one without an address', () => {
  const lines = read('Name,Email', ...people, 'Dropped,', 'Pat Moss,', `Dale Whitlock,${d}`);
  expect(lines).toEqual([nneka, tomas, 'Pat Moss: Dropped', 'Dale Whitlock: Dropped']);
});

it('an import reads the class, not a longer waiting list with other headings', () => {
  const waiting = ['Waitlist', 'Position,Name,Email', `1,Tomás Ruiz,${t}`, `2,Dale Whitlock,${d}`];
  const expected = [nneka, 'Tomás Ruiz: In another table', 'Dale Whitlock: In another table'];
  expect(read('Name,Email', people[0]!, ...waiting)).toEqual(expected);
});

it('an import reads the class under a title whose instructor is left empty', () => {
  expect(read('Instructor:', 'Name,Email', ...people)).toEqual([nneka, tomas]);
});

it('an import reads a status or a role in brackets after a name', () => {
  expect(
    read('Name,Email', `Nneka Okafor (she/her),${n}`, `Tomás Ruiz (dropped),${t}`, `Dale Whitlock (TA),${d}`),
  ).toEqual([`Nneka Okafor (she/her) <${n}>`, 'Tomás Ruiz (dropped): dropped', 'Dale Whitlock (TA): TA']);
});
