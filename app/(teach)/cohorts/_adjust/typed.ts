/** What an instructor has entered in the dialog, and what saving it would do. Pure. */
import {
  adjustmentSchema,
  misfitOf,
  pointsSchema,
  type AdjustmentFault,
  type TypedAdjustment,
} from '#contract/teaching/adjustment.ts';
import { counted } from '#contract/text/counted.ts';
import type { AssignmentChoice, LearnerChoice } from '#server/summaries/adjustment/select-choices.ts';

export interface Typed {
  assignment: string;
  /** Account ids. */
  ticked: ReadonlySet<string>;
  exempt: boolean;
  points: string;
  reason: string;
}

export const blank: Typed = { assignment: '', ticked: new Set(), exempt: false, points: '', reason: '' };

export function requestOf(
  cohort: string,
  typed: Typed,
  assignment: AssignmentChoice,
  chosen: readonly LearnerChoice[],
): TypedAdjustment {
  const learners = chosen.map(({ id, grades }) => {
    const { mark, points } = grades[assignment.id]!;
    return { id, mark, points };
  });
  return {
    cohort,
    assignment: assignment.id,
    learners,
    points: typed.exempt ? null : typed.points,
    reason: typed.reason,
  };
}

/** The server's own checks, made here first so that the dialog can point at the field. */
export function faultOf(request: TypedAdjustment, assignment: AssignmentChoice): AdjustmentFault | null {
  const parsed = adjustmentSchema.safeParse(request);
  if (parsed.success) return misfitOf(parsed.data, assignment.points);
  const { path, message } = parsed.error.issues[0]!;
  return { field: path[0] as AdjustmentFault['field'], message };
}

/** Says who would be worse off, or is empty. A gift to everyone also replaces higher points. */
export function lossWords(typed: Typed, assignment: AssignmentChoice, chosen: readonly LearnerChoice[]): string {
  if (typed.exempt) return '';
  const points = pointsSchema.safeParse(typed.points).data ?? Infinity;
  const lowered = chosen.filter(({ grades }) => (grades[assignment.id]!.points ?? 0) > points).length;
  return lowered === 0 ? '' : `This lowers the points of ${counted(lowered, 'learner')}.`;
}
