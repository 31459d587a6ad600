import { turnAway } from '#server/requests/request/answers.ts';
import { isActor } from '#server/requests/session/caller.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { downloadResponse } from '#server/summaries/export/exported-file.ts';
import { selectCohortFile } from '#server/summaries/gradebook/files.ts';
import { missingFile } from '#ui/shell/missing-file.ts';

export const dynamic = 'force-dynamic';

interface Context {
  params: Promise<{ id: string; file: string }>;
}

/** Downloads a cohort's gradebook, matrix, attempts or submissions. */
export async function GET(_request: Request, { params }: Context): Promise<Response> {
  const [{ id, file }, actor] = await Promise.all([params, currentCaller()]);
  if (actor === null) return missingFile();
  if (!isActor(actor)) return turnAway(actor);
  const found = await selectCohortFile(actor, id, file);
  return found === null || 'message' in found ? missingFile(found?.message) : downloadResponse(found);
}
