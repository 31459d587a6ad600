import { currentSession } from '../../../../_server/account/session.ts';
import { jobEvents } from '../../../../_server/event-stream/job-events.ts';

export const dynamic = 'force-dynamic';

export async function GET(request: Request, { params }: { params: Promise<{ id: string }> }): Promise<Response> {
  return jobEvents(await currentSession(), 'run', (await params).id, request);
}
