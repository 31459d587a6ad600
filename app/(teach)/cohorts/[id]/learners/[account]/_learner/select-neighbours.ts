/** Finds the previous and next learner, using the order and filter of the cohort's page. Server only. */
import type { Actor } from '#server/session/session.ts';
import { listLearnerNames } from '#server/cohort/learner-names.ts';
import { selectOptionalTable } from '#server/board/select-board.ts';
import { rowsOf, viewOf } from '#app/(teach)/cohorts/_board/board-view.ts';
import { neighboursIn, type Neighbours } from './neighbours.ts';
import type { SheetQuery } from './attempts/sheet-address.ts';

interface Place {
  id: string;
  cohort: { id: string };
}

export async function selectNeighbours(actor: Actor, { id, cohort }: Place, query: SheetQuery): Promise<Neighbours> {
  const view = viewOf(new URLSearchParams(query));
  // Sorting by name needs only names, and loading the whole board takes longer than the rest of this page.
  if (view.show === 'all' && view.sort.by === 'name') {
    const rows = (await listLearnerNames(cohort.id)).map((learner) => ({ ...learner, atWork: false, work: null }));
    return neighboursIn(rowsOf({ columns: [], rows }, view), id);
  }
  const found = await selectOptionalTable(actor, cohort.id);
  return neighboursIn(found ? rowsOf(found.table, view) : [], id);
}
