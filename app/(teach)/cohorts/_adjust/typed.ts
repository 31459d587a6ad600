/** What an instructor has entered in the dialog, and what saving it would do. Pure. */
import {
  adjustmentSchema,
  misfitOf,
  pointsSchema,
  type AdjustmentFault,
  type TypedAdjustment,
} from '#contract/teaching/adjustment.ts';
import { counted } from '#contract/text/counted.ts';
import { timeOf } from '#contract/text/wall-time.ts';
import type { KataChoice, LearnerChoice } from '#server/summaries/adjustment/select-choices.ts';

export interface Typed {
  kata: string;
  /** Account ids. */
  ticked: ReadonlySet<string>;
  points: string;
  day: string;
  /** Null until the instructor enters one. */
  time: string | null;
  reason: string;
}

export const blank: Typed = { kata: '', ticked: new Set(), points: '', day: '', time: null, reason: '' };

/** A day alone keeps the course's time of day. */
export function timeIn({ day, time }: Typed, kata: KataChoice | undefined): string {
  if (time !== null || day === '') return time ?? '';
  return kata?.due ? timeOf(kata.due) : '23:59';
}

/** A time without its day is sent as it is, and refused: ignoring it would save less than the dialog shows. */
function dueIn(typed: Typed, kata: KataChoice): string {
  if (kata.exam) return '';
  const time = timeIn(typed, kata);
  return typed.day === '' && time === '' ? '' : `${typed.day}T${time}`;
}

export function requestOf(
  cohort: string,
  typed: Typed,
  kata: KataChoice,
  chosen: readonly LearnerChoice[],
): TypedAdjustment {
  const learners = chosen.map(({ id, katas }) => {
    const { mark, points } = katas[kata.kata]!;
    return { id, mark, points };
  });
  return { cohort, kata: kata.kata, learners, points: typed.points, due: dueIn(typed, kata), reason: typed.reason };
}

/** The server's own checks, made here first so that the dialog can point at the field. */
export function faultOf(request: TypedAdjustment, kata: KataChoice): AdjustmentFault | null {
  if (kata.exam && request.points.trim() === '') return { field: 'points', message: 'Enter the points.' };
  const parsed = adjustmentSchema.safeParse(request);
  if (parsed.success) return misfitOf(parsed.data, kata);
  const { path, message } = parsed.error.issues[0]!;
  return { field: path[0] as AdjustmentFault['field'], message };
}

/** Says who would be worse off, or is empty. A gift to everyone also replaces higher points and later times. */
export function lossWords(typed: Typed, kata: KataChoice, chosen: readonly LearnerChoice[]): string {
  const points = pointsSchema.safeParse(typed.points).data ?? Infinity;
  const due = dueIn(typed, kata);
  const present = chosen.map(({ katas }) => katas[kata.kata]!);
  const lowered = present.filter((one) => one.points !== null && one.points > points).length;
  const hurried = present.filter((one) => due !== '' && one.due !== null && one.due > due).length;
  const losses = [
    lowered > 0 && `lowers the points of ${counted(lowered, 'learner')}`,
    hurried > 0 && `gives ${counted(hurried, 'learner')} an earlier due time`,
  ].filter(Boolean);
  return losses.length === 0 ? '' : `This ${losses.join(', and ')}.`;
}
