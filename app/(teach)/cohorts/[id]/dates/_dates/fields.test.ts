import { expect, it } from 'vitest';
import { noExam } from '#content/course/plan.ts';
import { fieldsOf, isSame, planOf, wallOf } from './fields.ts';
import { notesOn, type Surroundings } from './kata-notes.ts';

const katas = {
  raft: {
    ...noExam,
    isSet: true,
    points: 20,
    partial: false,
    opens: '2026-10-01T09:00',
    due: '2026-10-25T02:30',
    locked: false,
  },
  clocks: { ...noExam, isSet: false, points: 1, partial: false, opens: null, due: null, locked: true },
};
const saved = fieldsOf({ zone: 'Europe/Berlin', languages: ['python'], closedUntilPass: true, katas });

it('an untouched form gives back the saved course', () => {
  expect(planOf(saved, [{ slug: 'raft' }, { slug: 'clocks' }])).toEqual({
    languages: ['python'],
    closedUntilPass: true,
    katas,
  });
});

it('a day without a time is due at its end', () => {
  expect(wallOf({ ...saved, 'due-time:raft': '' }, 'due', 'raft')).toBe('2026-10-25T23:59');
});

it('another spelling of the same points or zone is no change', () => {
  expect(isSame('points:raft', '20', '020')).toBe(true);
  expect(isSame('points:raft', '20', '21')).toBe(false);
  expect(isSame('zone', 'America/New York', 'America/New_York')).toBe(true);
  expect(isSame('zone', 'Nowhere', 'Elsewhere')).toBe(false);
});

it('the form warns of a colleague’s change, and of an hour that occurs twice', () => {
  const notes = (contested: string | null, odd: Surroundings['odd'] = []) => {
    const edits = { values: saved, dirty: true, change() {}, isContested: (field: string) => field === contested };
    return notesOn('raft', { edits, saved, odd, today: '2026-09-01T00:00' });
  };
  expect(notes(null)).toEqual([]);
  expect(notes('points:raft')).toEqual(['Someone else gave it 20 points. Saving will overwrite their change.']);
  expect(notes('due-time:raft')).toEqual([expect.stringMatching(/changed the due date to .*25 Oct.*02:30/)]);
  expect(notes(null, [{ kata: 'raft', role: 'due', kind: 'twice' }])).toEqual([
    '02:30 occurs twice that day. The second one is used.',
  ]);
});
