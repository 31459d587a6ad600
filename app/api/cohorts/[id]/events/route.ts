import { currentSession } from '../../../../_server/account/session.ts';
import { cohortEvents } from '../../../../_server/cohort/events.ts';

export const dynamic = 'force-dynamic';

export async function GET(request: Request, { params }: { params: Promise<{ id: string }> }): Promise<Response> {
  return cohortEvents(await currentSession(), (await params).id, request);
}
