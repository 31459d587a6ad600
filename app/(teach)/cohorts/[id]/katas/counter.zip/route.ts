import { selectOptionalTemplate } from '#server/cohorts/kata/select-folder.ts';
import { turnAway } from '#server/requests/request/answers.ts';
import { isActor } from '#server/requests/session/caller.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { downloadResponse } from '#server/summaries/export/exported-file.ts';
import { missingFile } from '#ui/shell/missing-file.ts';

export const dynamic = 'force-dynamic';

/** Downloads the counter, as a folder from which to start a kata. */
export async function GET(_request: Request, { params }: { params: Promise<{ id: string }> }): Promise<Response> {
  const [{ id }, actor] = await Promise.all([params, currentCaller()]);
  if (actor === null) return missingFile();
  if (!isActor(actor)) return turnAway(actor);
  const file = await selectOptionalTemplate(actor, id);
  return file ? downloadResponse(file) : missingFile();
}
