/**
 * A stand-in's gradebook. Moodle's rules were observed on version 5.0. Canvas's come from its source, and Brightspace's
 * from its documentation. It demands a well-formed score even where they do not.
 */
import { z } from 'zod';

export type Dialect = 'moodle' | 'canvas' | 'brightspace';

interface Cell {
  /** What the tool sent, on the column's scale, and what a teacher has entered over it. */
  raw: number | null;
  override?: number | null;
  locked?: boolean;
  writtenMs: number;
  /** Canvas's modules count the assignment as submitted from the first on. */
  attempts: number;
  submittedAt?: string;
}

export interface Column {
  course: string;
  label: string;
  resourceId: string | null;
  scoreMaximum: number;
  /** Why it takes no scores. */
  closed?: 'unpublished' | 'deleting' | 'deleted';
  cells: Map<string, Cell>;
}

const canvas = 'https://canvas.instructure.com/lti/submission';

const scoreSchema = z
  .strictObject({
    userId: z.string(),
    timestamp: z.iso.datetime({ offset: true, precision: 3 }),
    activityProgress: z.enum(['Initialized', 'Started', 'InProgress', 'Submitted', 'Completed']),
    gradingProgress: z.enum(['FullyGraded', 'Pending', 'PendingManual', 'Failed', 'NotReady']),
    scoreGiven: z.number().min(0).optional(),
    scoreMaximum: z.number().positive().optional(),
    [canvas]: z.strictObject({ new_submission: z.boolean(), submitted_at: z.iso.datetime().optional() }).optional(),
  })
  .refine(({ scoreGiven, scoreMaximum = -1 }) => scoreGiven === undefined || scoreGiven <= scoreMaximum);

export interface Rules {
  dialect: Dialect;
  nowMs: number;
  isLearner(userId: string): boolean;
}

const answer = (status: number): Response => new Response(null, { status });

export const canvasError = (status: 400 | 422, message: string): Response =>
  Response.json({ errors: { type: status === 400 ? 'bad_request' : 'unprocessable_entity', message } }, { status });

/** Canvas's assignments allow one attempt here. */
export function takeScore(column: Column, message: unknown, { dialect, nowMs, isLearner }: Rules): Response {
  const refusal = (words: string): Response => (dialect === 'canvas' ? canvasError(422, words) : answer(422));
  const score = scoreSchema.safeParse(message).data;
  if (score === undefined) return answer(400);
  if (!isLearner(score.userId))
    return dialect === 'moodle' ? answer(400) : refusal('User not found in course or is not a student');
  const cell = column.cells.get(score.userId) ?? { raw: null, writtenMs: 0, attempts: 0 };
  if (cell.locked || column.closed === 'deleting') return answer(500);
  if (column.closed) return refusal('This assignment is still unpublished');
  const sentMs = Date.parse(score.timestamp);
  if (dialect === 'canvas') {
    if (sentMs < cell.writtenMs) return canvasError(400, 'Provided timestamp before last updated timestamp');
    const { new_submission: isNew = true, submitted_at: submittedAt = score.timestamp } = score[canvas] ?? {};
    if (isNew && score.activityProgress !== 'Initialized') {
      if (Date.parse(submittedAt) > nowMs + 60_000)
        return canvasError(400, 'Provided submitted_at timestamp in the future');
      if (cell.attempts > 0)
        return refusal('The maximum number of allowed attempts has been reached for this submission');
      Object.assign(cell, { attempts: 1, submittedAt });
    }
    delete cell.override;
  } else if (Math.floor(sentMs / 1000) <= Math.floor(cell.writtenMs / 1000)) return answer(409);
  const isTextColumn = dialect === 'moodle' && column.scoreMaximum > 100;
  const isGraded = score.scoreGiven !== undefined && score.gradingProgress === 'FullyGraded' && !isTextColumn;
  const raw = isGraded ? Number(((score.scoreGiven! / score.scoreMaximum!) * column.scoreMaximum).toFixed(2)) : null;
  column.cells.set(score.userId, Object.assign(cell, { raw, writtenMs: nowMs }));
  return answer(dialect === 'brightspace' ? 204 : 200);
}

/** What people see in a cell. */
export function shownIn(column: Column, userId: string): number | null {
  const { raw = null, override = raw } = column.cells.get(userId) ?? {};
  return override;
}

export const resultsOf = (column: Column): object[] =>
  [...column.cells.keys()].map((userId) => {
    const resultScore = shownIn(column, userId);
    return resultScore === null ? { userId } : { userId, resultScore, resultMaximum: column.scoreMaximum };
  });
