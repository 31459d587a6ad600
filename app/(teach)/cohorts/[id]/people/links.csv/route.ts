import { turnAway } from '#server/requests/request/answers.ts';
import { isActor } from '#server/requests/session/caller.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { downloadResponse } from '#server/summaries/export/exported-file.ts';
import { selectOptionalLinks } from '#server/summaries/export/invitation-links.ts';
import { missingFile } from '#ui/shell/missing-file.ts';

export const dynamic = 'force-dynamic';

/** Downloads the links of invited people who have not joined, as CSV for a mail merge. */
export async function GET({ headers }: Request, { params }: { params: Promise<{ id: string }> }): Promise<Response> {
  const [{ id }, actor] = await Promise.all([params, currentCaller()]);
  if (actor === null) return missingFile();
  if (!isActor(actor)) return turnAway(actor);
  const file = await selectOptionalLinks(actor, id, headers);
  if (!file) return missingFile();
  return downloadResponse({ name: 'links.csv', type: 'text/csv; charset=utf-8', body: new Blob([file]).stream() });
}
