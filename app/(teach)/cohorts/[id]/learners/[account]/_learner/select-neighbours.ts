/** Finds the previous and next learner, using the order and filter of the cohort's page. Server only. */
import { rowsOf, viewOf } from '#app/(teach)/cohorts/_board/board-view.ts';
import { selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import type { Actor } from '#server/requests/session/session.ts';
import { listBareRows, selectOptionalTable } from '#server/summaries/board/select-board.ts';
import type { SheetQuery } from './attempts/sheet-address.ts';

interface Listed {
  id: string;
  name: string;
}

export interface Neighbours {
  previous: Listed | null;
  next: Listed | null;
  /** "2 of 4" */
  place: string;
}

/**
 * Finds the previous and next learner in a list. A learner who has left the list, for example because they are no
 * longer stuck, counts as before its first entry.
 */
export function neighboursIn(list: readonly Listed[], id: string): Neighbours {
  const at = list.findIndex((one) => one.id === id);
  return {
    previous: list[at - 1] ?? null,
    next: list[at + 1] ?? null,
    place: at < 0 ? `${list.length} in the list` : `${at + 1} of ${list.length}`,
  };
}

interface Place {
  id: string;
  cohort: { id: string };
}

export async function selectNeighbours(actor: Actor, { id, cohort }: Place, query: SheetQuery): Promise<Neighbours> {
  const view = viewOf(new URLSearchParams(query));
  // Sorting by name needs nobody's work, and loading the whole board takes longer than the rest of this page.
  if (view.show === 'all' && view.sort.by === 'name') {
    const detail = await selectOptionalCohort(actor, cohort.id);
    const rows = detail ? await listBareRows(detail) : [];
    return neighboursIn(rowsOf({ columns: [], rows }, view), id);
  }
  const found = await selectOptionalTable(actor, cohort.id);
  return neighboursIn(found ? rowsOf(found.table, view) : [], id);
}
