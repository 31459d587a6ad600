import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Person } from '#contract/roster/person.ts';
import { readText } from '#server/cohorts/roster/reading/read-roster.ts';
import { type PageText, pageTextOf } from '#server/testing/page-text.ts';
import { invited } from '../testing/invited.ts';
import { Preview } from './preview.tsx';
import { openSheet, reviewSheet } from './sheet.ts';

const list = `Name,Email,Status
Ada,ada@uni.test,Enrolled
Ben,ben@uni.test,Enrolled
Cy,cy@uni.test,Dropped`;
const idle = {
  phase: { kind: 'idle' } as const,
  onChange() {},
  onChoose() {},
  onImport() {},
  onClose() {},
};

function preview(text: string, people: Person[], { mails = true, withoutMail = false } = {}): PageText {
  const read = readText(text, {});
  if (read.kind !== 'read') throw new Error(read.message);
  const sheet = { ...openSheet(null, read.reading), withoutMail };
  return pageTextOf(
    renderToStaticMarkup(<Preview sheet={sheet} review={reviewSheet(sheet, people)} mails={mails} invites {...idle} />),
  );
}

it('the preview says who is new, who has dropped out and who is missing', () => {
  const page = preview(list, [invited('Ada'), invited('Cy'), invited('Di')]);
  expect(page.text).toContain('2 ready, 1 set aside');
  expect(page.text).toMatch(/ben@uni.test new Edit Skip .*ada@uni.test already invited Edit Skip .*Edit Include/);
  expect(page.text).toContain('1 person invited or joined earlier is no longer enrolled Cy');
  expect(page.text).toContain('1 person invited earlier is not on this list Di');
  expect(page.text).toContain('1 person will be emailed. Import 2 people');
});

it('the preview promises no email if the site or the instructor has turned it off', () => {
  expect(preview(list, [], { withoutMail: true }).text).toContain('No one will be emailed.');
  expect(preview(list, [], { mails: false }).text).toContain('Each new person gets a link for you to send them.');
});

it('the preview asks the instructor to fix a bad row first', () => {
  expect(preview(`${list}\nDi,di@,Enrolled`, []).text).toMatch(/2 ready, 1 row to fix.*Fix or skip 1 row first/);
});

it.for([', ', ' and ', '\n', ',\r\n'])('the preview names the sections in cells joined by %j', (separator) => {
  const groups = ['Tue', 'Thu', `Team 1${separator}Tue`, `Team 1${separator}Thu`];
  const rows = groups.map((cell, at) => `Ada King,ada${at}@uni.test,"${cell}"`);
  const textFor = (some: string[]) => preview(['Name,Email address,Groups', ...some].join('\n'), []).text;
  expect(textFor(rows).replaceAll(/\p{Cf}/gu, '')).toContain('exam windows for “Team 1”, “Thu” and “Tue”.');
  expect(textFor(rows.slice(0, 2))).not.toContain('several sections');
});
