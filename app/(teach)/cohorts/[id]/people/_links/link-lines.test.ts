import { expect, test } from 'vitest';
import { linkLines } from './link-lines.ts';

test.each([
  ['Ann', 'Ann'],
  ['=1+1', "'=1+1"],
  ['Ann;=1+1;x', "Ann;'=1+1;x"],
  ['Ann,=1+1,x', '"Ann,=1+1,x"'],
  ['Ann\t"A"', '"Ann\t""A"""'],
])('the name %j stays one cell of text when the links are pasted into a spreadsheet', (name, cell) => {
  const person = { invitation: 'id', name, email: 'ann@example.test', account: null, listed: true, sinceMs: 0 };
  expect(
    linkLines('https://dojo.test', [
      { ...person, studentId: null, username: null, section: null, place: 'invited', code: 'ABCD' },
    ]),
  ).toBe(`${cell}\tann@example.test\thttps://dojo.test/invited/ABCD`);
});
