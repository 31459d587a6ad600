import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { defaultTerms } from '#content/course/terms.ts';
import { draftOf, readDraft, type Draft } from './draft.ts';
import { examSuggestions, withClose } from './suggestions.ts';

const kata = findKata('raft-election')!;
const zone = 'Europe/Berlin';
const exam = {
  ...defaultTerms,
  title: 'Midterm',
  supervised: true,
  opens: '2027-03-01T14:00',
  closes: '2027-03-01T14:45',
  examMinutes: 30,
};
const read = (typed: Partial<Draft>) => readDraft({ ...draftOf(exam), ...typed }, kata, []);

it('an untouched form gives back the saved terms', () => {
  expect(read({})).toEqual({ terms: exam, faults: [] });
});

it('a day without a time closes at its end, and a hidden field is not read', () => {
  const { terms, faults } = read({ supervised: false, closes: '2027-03-02T', points: '1,000', examMinutes: 'ten' });
  expect([terms.closes, terms.points, faults]).toEqual(['2027-03-02T23:59', 1000, []]);
});

it.each<[keyof Draft, (string | null)[], string]>([
  ['points', ['', '-1', '2.5', '7,5', '1001', '1e2', 'ten'], '0 to 1,000'],
  ['examMinutes', ['0', '481', '1.5', '1e1'], '1 to 480'],
  ['roomCode', ['a b c', 'x'.repeat(33), 'hall\0'], '4 to 32'],
  ['opens', ['2027-02-30T09:00', '0002-03-01T09:00'], '2000 and 2099'],
  ['languages', [null], 'at least one'],
])('the form refuses invalid %s, and states the limit', (term, values, words) => {
  for (const value of values)
    expect(read({ [term]: value }).faults[0]).toEqual({ term, message: expect.stringContaining(words) });
});

const suggested = (typed: Partial<Draft>) =>
  examSuggestions(
    { ...draftOf(defaultTerms), title: 'Week 2', ...typed },
    { kataTitle: kata.title, titles: ['exam'], zone, nowMs: Date.parse('2027-02-28T16:00Z') },
  );

it('a new exam loses its kata’s title, but keeps one that the instructor chose', () => {
  expect([kata.title, `${kata.title} 2`, 'Final'].map((title) => suggested({ title }).title)).toEqual([
    'Exam 2',
    'Exam 2',
    'Final',
  ]);
});

it.each([
  [{}, '2027-03-01T09:00', '2027-03-01T10:15'],
  [{ due: '2027-04-05T23:59' }, '2027-04-05T09:00', '2027-04-05T23:59'],
  [{ due: '2027-04-01T23:59', closes: '2027-04-05T08:00' }, '2027-04-05T06:45', '2027-04-05T08:00'],
  [{ opens: '2027-03-28T01:30' }, '2027-03-28T01:30', '2027-03-28T03:45'],
])('with %j, a new exam runs from %s to %s', (typed, opens, closes) => {
  expect(suggested(typed)).toMatchObject({ opens, closes, examMinutes: '60' });
});

const closeAfterTyping = (closes: string, term: keyof Draft, ...texts: string[]): string =>
  texts.reduce(
    (draft, text) => ({ ...draft, ...withClose({ [term]: text }, draft, zone) }),
    draftOf({ ...exam, closes }),
  ).closes;

it('a suggested close follows the opening and the minutes, key by key', () => {
  expect(closeAfterTyping(exam.closes, 'examMinutes', '', '9', '90')).toBe('2027-03-01T15:45');
  expect(closeAfterTyping(exam.closes, 'opens', 'T14:00', '0002-05-04T14:00', '2027-05-04T', '2027-05-04T16:00')).toBe(
    '2027-05-04T16:45',
  );
});

it('a close that the instructor chose keeps its time, and stays on the day of the opening', () => {
  expect(closeAfterTyping('2027-03-01T17:00', 'examMinutes', '90')).toBe('2027-03-01T17:00');
  expect(closeAfterTyping('2027-03-01T17:00', 'opens', 'T14:00', '2027-05-04T14:00')).toBe('2027-05-04T17:00');
});

it.each(['Lab 3', 'Lab 3 2'])('an exam does not keep the title “%s”, which names an own kata', (title) => {
  const surroundings = { kataTitle: 'Lab 3', titles: [], zone, nowMs: 0 };
  expect(examSuggestions(draftOf({ ...defaultTerms, title }), surroundings).title).toBe('Exam');
});
