import { turnAway } from '#server/requests/request/answers.ts';
import { isActor } from '#server/requests/session/caller.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { downloadResponse } from '#server/summaries/export/exported-file.ts';
import { selectOptionalCopy } from '#server/work/solution/copyable-katas.ts';
import { missingFile } from '#ui/shell/missing-file.ts';

export const dynamic = 'force-dynamic';

interface Context {
  params: Promise<{ id: string; example: string }>;
}

/** Downloads one of our katas under a new slug, as a folder from which to start another. */
export async function GET(_request: Request, { params }: Context): Promise<Response> {
  const [{ id, example }, actor] = await Promise.all([params, currentCaller()]);
  if (actor === null) return missingFile();
  if (!isActor(actor)) return turnAway(actor);
  const file = await selectOptionalCopy(actor, id, example);
  return file ? downloadResponse(file) : missingFile();
}
