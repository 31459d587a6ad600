import { selectReadiness } from '#server/installation/readiness.ts';

export const dynamic = 'force-dynamic';

/** 200 or 503, with the result of each check. */
export async function GET(): Promise<Response> {
  const readiness = await selectReadiness();
  const status = readiness.status === 'ready' ? 200 : 503;
  return Response.json(readiness, { status, headers: { 'Cache-Control': 'no-store' } });
}
