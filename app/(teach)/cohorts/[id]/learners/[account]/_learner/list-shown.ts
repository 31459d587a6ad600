/** Lists the learners in the order and filter of the cohort's page. Server only. */
import { rowsOf, viewOf } from '#app/(teach)/cohorts/_board/board-view.ts';
import { selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import type { Actor } from '#server/requests/session/session.ts';
import type { BoardRow } from '#server/summaries/board/board.ts';
import { listBareRows, selectOptionalTable } from '#server/summaries/board/select-board.ts';
import type { SheetQuery } from './attempts/sheet-address.ts';

export async function listShown(actor: Actor, cohortId: string, query: SheetQuery): Promise<readonly BoardRow[]> {
  const params = new URLSearchParams(query);
  const view = viewOf(params, []);
  // Sorting by name needs nobody's work, and loading the whole board takes longer than the rest of this page.
  if (view.show === 'all' && /^(-?name)?$/.test(query.sort ?? '')) {
    const detail = await selectOptionalCohort(actor, cohortId);
    const rows = detail ? await listBareRows(detail) : [];
    return rowsOf({ columns: [], rows }, view);
  }
  const found = await selectOptionalTable(actor, cohortId);
  return found ? rowsOf(found.table, viewOf(params, found.table.columns)) : [];
}
