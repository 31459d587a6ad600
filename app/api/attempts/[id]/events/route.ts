import { currentSession } from '../../../../_server/account/session.ts';
import { attemptEvents } from '../../../../_server/attempt/events.ts';

export const dynamic = 'force-dynamic';

export async function GET(request: Request, { params }: { params: Promise<{ id: string }> }): Promise<Response> {
  return attemptEvents(await currentSession(), (await params).id, request);
}
