/** Reads a cohort's due dates for its board, in one query. */
import { database } from '../database.ts';
import { momentOf } from './moment-of.ts';

/** Returns the due dates by kata. Katas without one are left out. */
export async function listDues({ id, timeZone }: { id: string; timeZone: string }) {
  const rows = await database().assignment.findMany({ where: { cohortId: id }, select: { kata: true, due: true } });
  return new Map(
    rows.flatMap(({ kata, due }) =>
      due === null ? [] : [[kata, { wall: due, atMs: momentOf(due, timeZone, 'due') }]],
    ),
  );
}
