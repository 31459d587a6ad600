import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { firstTermsOf, type KataTerms } from '#content/course/plan.ts';
import { examNotes, examWarnings } from './exam-notes.ts';
import { fieldsOf } from './fields.ts';
import type { Surroundings } from './kata-notes.ts';
import { listedKata } from './listed-kata.ts';
import { partialCreditOf } from './partial-notes.ts';

const kata = findKata('logical-clocks')!;
const clocks = listedKata(kata, partialCreditOf(kata));
const exam = { ...firstTermsOf(kata), opens: '2027-03-01T10:00', due: '2027-03-01T11:00', examMinutes: 30 };
const fields = (terms: KataTerms) =>
  fieldsOf({ zone: 'UTC', languages: [], closedUntilPass: true, katas: { [kata.slug]: terms } });

const typed = (terms: Partial<KataTerms>): Surroundings => ({
  edits: { values: fields({ ...exam, ...terms }), dirty: true, change() {}, isContested: () => false },
  saved: fields(exam),
  odd: [],
  today: '2027-03-01T09:00',
});

it.each<[Partial<KataTerms>, string[]]>([
  [{ examMinutes: 60 }, []],
  [{ examMinutes: 61 }, ['The window lasts only 60 minutes, so nobody gets the full 61.']],
  [{ examFromMemory: true }, ['From memory, this kata examines only the first stage, `Process`.']],
  [{ opens: '2027-03-01T09:00' }, ['Learners can start as soon as you save.']],
  [{ opens: '2027-03-01T08:00', due: '2027-03-01T09:00' }, ['This window is already over, so nobody can start in it.']],
])('for an exam with %j, the form warns %j', (terms, warnings) => {
  expect(examWarnings(clocks, typed(terms))).toEqual(warnings);
});

it('the form says whom a moved window does not reach', () => {
  const use = { writing: 2, started: 3, otherWindows: 1 };
  expect(examWarnings({ ...clocks, use }, typed({ due: '2027-03-01T12:00' }))).toEqual([
    expect.stringMatching(/^2 learners are sitting.*alter no running attempt/),
    expect.stringMatching(/^1 learner has already sat/),
    'These dates don’t move its 1 other window.',
  ]);
});

it('an exam’s stages share all of its points', () => {
  const stages = kata.stages!.length;
  const terms = { partial: true, points: 10 * stages };
  expect(examNotes(clocks, typed(terms))).toContain(`10 points for each of its ${stages} stages.`);
  expect(examNotes(clocks, typed({ ...terms, examFromMemory: true })).at(-1)).toContain('all or nothing');
});
