import { currentActor } from '../../../../../_server/account/session.ts';
import { selectOptionalExport } from '../../../../../_server/export/select-export.ts';
import { missingFile } from '../../../../../_ui/missing-file.ts';

export const dynamic = 'force-dynamic';

interface Context {
  params: Promise<{ id: string; file: string }>;
}

/** Downloads a cohort's matrix, attempts or submissions as CSV or JSON. */
export async function GET(_request: Request, { params }: Context): Promise<Response> {
  const [{ id, file }, actor] = await Promise.all([params, currentActor()]);
  const found = actor && (await selectOptionalExport(actor, id, file));
  if (!found) return missingFile();
  return new Response(found.body, {
    headers: {
      'Content-Type': found.type,
      'Content-Disposition': `attachment; filename="${found.name}"`,
      'X-Content-Type-Options': 'nosniff',
      'Cache-Control': 'private, no-store',
    },
  });
}
