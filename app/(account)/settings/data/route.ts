import { requireActor } from '#server/requests/session/session.ts';
import { exportOwnData } from '#server/summaries/own-data/download.ts';

export const dynamic = 'force-dynamic';

/** Downloads the signed-in user's account data and work. */
export async function GET(): Promise<Response> {
  const data = await exportOwnData(await requireActor());
  const headers = { 'Cache-Control': 'private, no-store' };
  if (data.kind === 'refused')
    return new Response(`${data.message}\n`, {
      status: data.status,
      headers: { ...headers, 'Content-Type': 'text/plain; charset=utf-8' },
    });
  return new Response(data.body, {
    headers: {
      ...headers,
      'Content-Type': 'application/json; charset=utf-8',
      'Content-Disposition': 'attachment; filename="quorum-dojo-data.json"',
    },
  });
}
