/** What an instructor should know about an exam before saving it. Pure. Code is in backticks. */
import { examTermsIn } from '#content/course/exam-fields.ts';
import { readPoints } from '#content/course/plan-faults.ts';
import { dateRoles } from '#content/course/plan.ts';
import { shortWindowWords } from '#contract/teaching/exam-window.ts';
import { counted } from '#contract/text/counted.ts';
import { wallOf } from './fields.ts';
import type { Surroundings } from './kata-notes.ts';
import type { ListedKata } from './listed-kata.ts';
import { partialNotes } from './partial-notes.ts';

export function examNotes({ slug, partial, fromMemory }: ListedKata, { edits: { values } }: Surroundings): string[] {
  const { examFromMemory } = examTermsIn(values, slug);
  const notes = [
    'Each learner has one attempt in the window, and only its verdicts earn the points. Until the window opens, they can practise this kata.',
  ];
  if (examFromMemory)
    notes.push('From memory, learners see only the contract’s types: no comments, no task and no hints.');
  if (partial === null || values[`partial:${slug}`] !== 'on') return notes;
  if (examFromMemory && fromMemory) return [...notes, 'With one stage, its points are all or nothing.'];
  return [...notes, ...partialNotes({ ...partial, rest: null, unstaged: 0 }, readPoints(values[`points:${slug}`]!))];
}

/** What the instructor may not have meant. */
export function examWarnings(
  { slug, fromMemory, use }: ListedKata,
  { edits: { values }, saved, today }: Surroundings,
): string[] {
  const { examMinutes, examFromMemory } = examTermsIn(values, slug);
  const { writing = 0, started = 0, otherWindows = 0 } = use ?? {};
  const opens = wallOf(values, 'opens', slug);
  const closes = wallOf(values, 'due', slug);
  const isNew = saved[`exam:${slug}`] !== 'on' || saved[`set:${slug}`] !== 'on';
  const isMoved = isNew || dateRoles.some((role) => wallOf(values, role, slug) !== wallOf(saved, role, slug));
  const warnings = [
    examFromMemory && fromMemory && `From memory, this kata examines ${fromMemory.asks}.`,
    opens && closes && shortWindowWords(opens, closes, examMinutes!),
    isMoved && closes && closes <= today && 'This window is already over, so nobody can start in it.',
    isMoved && opens && closes && opens <= today && today < closes && 'Learners can start as soon as you save.',
    writing > 0 &&
      `${counted(writing, 'learner is', 'learners are')} sitting this exam now. Changes here alter no running attempt: grant minutes in the room instead.`,
    isMoved &&
      started > writing &&
      `${counted(started - writing, 'learner has', 'learners have')} already sat this exam. Only a resit lets them sit again.`,
    isMoved && otherWindows > 0 && `These dates don’t move its ${counted(otherWindows, 'other window')}.`,
  ];
  return warnings.filter((warning) => typeof warning === 'string');
}
