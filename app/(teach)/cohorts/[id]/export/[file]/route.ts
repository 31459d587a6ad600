import { currentActor } from '../../../../../_server/account/session.ts';
import { selectOptionalExport } from '../../../../../_server/export/select-export.ts';
import { isGradebookFile, selectGradebookFile } from '../../../../../_server/gradebook/select-gradebook.ts';
import { missingFile } from '../../../../../_ui/missing-file.ts';

export const dynamic = 'force-dynamic';

interface Context {
  params: Promise<{ id: string; file: string }>;
}

/** Downloads a cohort's gradebook, matrix, attempts or submissions. */
export async function GET(_request: Request, { params }: Context): Promise<Response> {
  const [{ id, file }, actor] = await Promise.all([params, currentActor()]);
  if (actor === null) return missingFile();
  const found = await (isGradebookFile(file)
    ? selectGradebookFile(actor, id, file)
    : selectOptionalExport(actor, id, file));
  if (found === null || 'message' in found) return missingFile(found?.message);
  return new Response(found.body, {
    headers: {
      'Content-Type': found.type,
      'Content-Disposition': `attachment; filename="${found.name}"`,
      'X-Content-Type-Options': 'nosniff',
      'Cache-Control': 'private, no-store',
    },
  });
}
