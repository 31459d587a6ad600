import { json } from '#server/requests/request/answers.ts';
import { selectReadiness } from '#server/summaries/installation/readiness.ts';

export const dynamic = 'force-dynamic';

/** 200 or 503, with the result of each check. */
export async function GET(): Promise<Response> {
  const readiness = await selectReadiness();
  return json(readiness.status === 'ready' ? 200 : 503, readiness);
}
