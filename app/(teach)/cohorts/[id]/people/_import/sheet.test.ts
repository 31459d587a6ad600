import { expect, it } from 'vitest';
import type { Choice } from '#contract/roster/row.ts';
import { readText } from '#server/cohorts/roster/reading/read-roster.ts';
import { invited } from '../testing/invited.ts';
import { openSheet, reviewSheet, type Sheet, withEdit, withSkipped } from './sheet.ts';

const list = `Name,Email,Status,Section,Lab
Ada Lovelace,ada@example.test,Enrolled,A,L1
Grace Hopper,grace@example.test,Dropped,A,L2
Alan Turing,alan@example.test,Enrolled,B,L1
Ada Lovelace,ada@example.test,Dropped,B,L2`;

function open(text: string, choice: Choice = {}, before?: Sheet): Sheet {
  const read = readText(text, choice);
  if (read.kind !== 'read') throw new Error(read.message);
  return openSheet(null, read.reading, choice, before);
}

const imported = (sheet: Sheet) => reviewSheet(sheet, []).rows.map(({ name, section }) => `${name} ${section}`);

it('an instructor can skip a ready row, and include one that was set aside', () => {
  const sheet = open(list);
  const { ready, aside } = reviewSheet(sheet, []);
  expect(imported(sheet)).toEqual(['Ada Lovelace A', 'Alan Turing B']);
  const changed = withSkipped(withSkipped(sheet, [ready[1]!], true), [aside[0]!], false);
  expect(imported(changed)).toEqual(['Ada Lovelace A', 'Grace Hopper A']);
});

it('the preview reports a duplicate on the row that the instructor included or edited', () => {
  const sheet = open(list);
  const included = withSkipped(sheet, reviewSheet(sheet, []).aside, false);
  expect(reviewSheet(included, []).mend).toMatchObject([{ row: { row: 5 }, outcome: { kind: 'problem' } }]);
  const edited = withEdit(sheet, 2, { email: 'alan@example.test' });
  expect(reviewSheet(edited, []).mend).toMatchObject([{ outcome: { problem: { message: 'Same email as row 4.' } } }]);
});

it('edits survive when the instructor chooses another column', () => {
  const edited = withEdit(open(list), 2, { name: 'Ada King' });
  expect(imported(open(list, { section: 4 }, edited))).toEqual(['Ada King L1', 'Alan Turing L1']);
});

it('the preview tells people who dropped the course from those whom the list omits', () => {
  const [ada, grace, edsger] = ['ada', 'grace', 'edsger'].map((name) => invited(name, `${name}@example.test`));
  expect(reviewSheet(open(list), [ada!, grace!, edsger!])).toMatchObject({
    dropped: [{ person: grace, reason: 'Dropped' }],
    missing: [edsger],
  });
});

it('no row is ready while two columns could hold the address', () => {
  expect(imported(open('Name,Email,Email\nAda,ada@example.test,mother@example.test'))).toEqual([]);
});
