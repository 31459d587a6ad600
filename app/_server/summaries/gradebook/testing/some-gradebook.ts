/** A small gradebook with every kind of row, for tests of its files. */
import { findKata } from '#content/catalogue.ts';
import type { Grade } from '#content/course/grade.ts';
import { someAssignment } from '#content/testing/grade-in.ts';
import type { Gradebook, GradebookRow, Student } from '../gradebook.ts';

const raft = 'raft-election';
const etcd = 'election-on-etcd';
const dueMs = Date.parse('2026-10-25T22:59Z');

export const grade = (kata: string, more: Partial<Grade> = {}): Grade => ({
  assignment: kata,
  kata,
  title: findKata(kata)!.title,
  outOf: kata === raft ? 20 : 5,
  points: 0,
  earned: 0,
  state: 'open',
  missing: ['pass'],
  shares: null,
  adjusted: 'no',
  adjustments: [],
  metMs: null,
  submittedMs: null,
  opensMs: null,
  dueMs,
  closesMs: null,
  isPersonal: false,
  movedMinutes: 0,
  excused: false,
  lateness: 'overdue',
  ...more,
});

function met(kata: string, points: number, at: string, lateness: Grade['lateness']): Grade {
  const ms = Date.parse(at);
  return grade(kata, {
    points,
    earned: points,
    state: 'met',
    missing: [],
    metMs: ms,
    submittedMs: ms,
    lateness,
    excused: lateness === 'excused',
  });
}

const student = (studentId: string | null, name: string, email: string): Student => ({
  id: email,
  studentId,
  username: null,
  name,
  email,
  section: studentId && '01',
  offRoster: studentId === null,
  left: false,
  invited: studentId !== null,
});

/** Berlin's clocks go back between her two passes. */
export const zoe = {
  ...student('0012345', 'Zoë Müller, 李', 'zoe@example.test'),
  grades: [met(raft, 20, '2026-10-03T08:06:59Z', 'not-late'), met(etcd, 5, '2026-11-02T23:30:00Z', 'late')],
};

const rows: GradebookRow[] = [
  zoe,
  {
    ...student(null, '=1+1', 'formula@example.test'),
    grades: [grade(raft, { state: 'in-review', lateness: 'excused', excused: true }), grade(etcd)],
  },
  { ...student('1E5', 'Never Came', 'never@example.test'), ungraded: 'not joined' },
];

export const someGradebook = (more: Partial<Gradebook> = {}): Gradebook => ({
  assignments: [someAssignment(raft), someAssignment(etcd, { points: 5 })],
  zone: 'Europe/Berlin',
  atMs: Date.parse('2026-12-01T12:00Z'),
  rows,
  ...more,
});
