/** Finds the submissions with which a learner began their lesson again. */
import { startsOver } from '#content/attempt/beyond-starter.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import { decodeText } from '#contract/text/codec.ts';
import { database } from '#server/database.ts';
import { readVerdictMaterial } from './rule-titles.ts';

/** Each is two sources to read. */
const setbacksMax = 10;

/** Sets `isRestart`. `rows` are one kata's, newest first. It reads nothing unless one of them lost a step. */
export async function withRestarts(rows: SubmissionRow[]): Promise<SubmissionRow[]> {
  const setbacks = setbacksIn(rows).slice(0, setbacksMax);
  if (setbacks.length === 0) return rows;
  const where = { id: { in: setbacks.flat().map(({ id }) => id) } };
  const [stored, material] = await Promise.all([
    database().submission.findMany({ where, select: { id: true, source: true } }),
    readVerdictMaterial(rows[0]!.kata),
  ]);
  const sources = new Map(stored.map(({ id, source }) => [id, decodeText(source)]));
  const restarts = setbacks.filter(([{ id, language }, earlier]) => {
    const starter = material?.texts.starters[language] ?? '';
    return startsOver(sources.get(id) ?? '', sources.get(earlier.id) ?? '', starter, language);
  });
  return rows.map((row) => (restarts.some(([restart]) => restart === row) ? { ...row, isRestart: true } : row));
}

type Setback = [row: SubmissionRow, earlier: SubmissionRow];

function setbacksIn(rows: readonly SubmissionRow[]): Setback[] {
  const stepped = rows.filter(({ steps }) => steps);
  return stepped.flatMap((row, index): Setback[] => {
    const earlier = stepped.slice(index + 1).find(({ language }) => language === row.language);
    return earlier?.attempt === row.attempt && row.steps!.passed < earlier.steps!.passed ? [[row, earlier]] : [];
  });
}
