import { selectOptionalFolder } from '#server/cohorts/kata/select-folder.ts';
import { turnAway } from '#server/requests/request/answers.ts';
import { isActor } from '#server/requests/session/caller.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { downloadResponse } from '#server/summaries/export/exported-file.ts';
import { missingFile } from '#ui/shell/missing-file.ts';

export const dynamic = 'force-dynamic';

/** Downloads an own kata's folder: its newest version, or the query's `version`. */
export async function GET(
  { url }: Request,
  { params }: { params: Promise<{ id: string; own: string }> },
): Promise<Response> {
  const [{ id, own }, actor] = await Promise.all([params, currentCaller()]);
  if (actor === null) return missingFile();
  if (!isActor(actor)) return turnAway(actor);
  const file = await selectOptionalFolder(actor, id, own, new URL(url).searchParams.get('version'));
  return file ? downloadResponse(file) : missingFile();
}
