import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { defaultTerms, type Terms } from '#content/course/terms.ts';
import type { Use } from '#domain/work/exam/sittings.ts';
import type { Entry } from '#server/cohorts/assignment/select-course.ts';
import { listedKata } from './listed-kata.ts';
import { notesOn } from './notes.ts';

const kata = listedKata(findKata('logical-clocks')!);
const homework = { ...defaultTerms, title: 'Week 1' };
const exam = { ...homework, supervised: true, opens: '2027-03-01T10:00', closes: '2027-03-01T11:00', examMinutes: 30 };

function notes(edits: Partial<Terms>, saved: Partial<Entry> = {}, use?: Use): string[] {
  const entry = { id: kata.slug, kata: kata.slug, number: 1, isSet: true, terms: exam, earlier: null, ...saved };
  const uses = new Map(use && [[entry.id, use]]);
  const course = { zone: 'Europe/London', nowMs: Date.parse('2027-03-01T09:00Z'), uses, unstaged: new Map() };
  return notesOn({ ...entry.terms, ...edits }, { course: { ...course, entries: [entry] }, kata, entry });
}

it.each<[Partial<Terms>, string[]]>([
  [{ examMinutes: 60 }, []],
  [{ examMinutes: 61 }, ['The window lasts only 60 minutes, so nobody gets the full 61.']],
  [{ examFromMemory: true }, ['From memory, this kata examines only the first stage, `Process`.']],
  [{ opens: '2027-03-01T09:00' }, ['Learners can start as soon as you save.']],
  [
    { opens: '2027-03-01T08:00', closes: '2027-03-01T09:00' },
    ['This window is already over, so nobody can start in it.'],
  ],
  [{ closes: '2027-10-31T01:30' }, ['01:30 occurs twice that day. The second one is used.']],
  [{ title: 'Final on clocks' }, ['Learners see the title, and this one gives the kata away.']],
  [{ title: 'Final on clocks', examNamed: true }, []],
])('for an exam with %j, the form says %j', (terms, said) => {
  expect(notes(terms)).toEqual(said);
});

it('the form warns that learners know the kata of homework that becomes an exam', () => {
  expect(notes(exam, { terms: homework })).toEqual([
    expect.stringContaining('may have seen'),
    expect.stringContaining('can read its solutions'),
  ]);
});

it('the form warns that an exam closes homework on the same own kata', () => {
  const entries = [{ id: kata.slug, kata: kata.slug, number: 1, isSet: true, terms: homework, earlier: null }];
  const course = { zone: 'UTC', nowMs: 0, uses: new Map(), unstaged: new Map(), entries };
  expect(notesOn(exam, { course, kata: { ...kata, isOwn: true } })).toEqual([expect.stringContaining('also homework')]);
});

const unused = { writing: 0, started: 0, ranOut: 0, reopenable: 0, otherWindows: 0, lastStart: null };

it('the form says when the close still cuts a longer exam short, and whom a change does not reach', () => {
  const use = { ...unused, writing: 2, started: 3, otherWindows: 1, lastStart: new Date('2027-03-01T10:11:30Z') };
  expect(notes({ examMinutes: 60, closes: '2027-03-01T11:05' }, {}, use)).toEqual([
    expect.stringMatching(/^2 learners are sitting.*extend their clocks/),
    'The close at 11:05 cuts running clocks short. To give everyone 60 minutes, close at 11:12 or later.',
    expect.stringMatching(/^1 learner has already sat/),
    'This doesn’t move its other dates, which 1 learner or section has.',
  ]);
});

it.each([
  [2, 'To give them more, use More time in the exam room.'],
  [1, 'To give 1 of them more, use More time in the exam room.'],
  [0, 'Only a resit lets them sit again.'],
])(
  'if more minutes come too late for two learners and %i can be reopened, the form says “%s”',
  (reopenable, remedy) => {
    const use = { ...unused, started: 2, ranOut: 2, reopenable };
    expect(notes({ examMinutes: 60, closes: '2027-03-01T11:30' }, {}, use)).toEqual([
      `2 learners have already run out of time. ${remedy}`,
    ]);
  },
);

it('the form says which of a homework’s other dates follow a move', () => {
  expect(notes({ closes: '2027-03-08T11:00' }, { terms: homework }, { ...unused, otherWindows: 1 })).toEqual([
    expect.stringMatching(/^1 learner or section has other dates\. An extension never ends before these/),
  ]);
});

it('the form warns that other dates go when an exam becomes homework', () => {
  expect(notes({ supervised: false }, {}, { ...unused, otherWindows: 2 })).toEqual([
    'Changing “Supervised” deletes its other dates, which 2 learners or sections have.',
  ]);
});

it('the form names what an edit changes for an earlier assignment', () => {
  const saved = { terms: { ...homework, opens: exam.opens }, earlier: { locked: true, datesOnly: false } };
  expect(notes({}, saved)).toEqual([
    expect.stringMatching(/its lock ends, its dates start to limit points and .*sentence/),
  ]);
});
