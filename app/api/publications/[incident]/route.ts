import { currentCaller } from '#server/requests/session/session.ts';
import { answerUpload } from '#server/work/publication/upload.ts';

export const dynamic = 'force-dynamic';

/** A route, because all server actions share one size limit, and only operators may send files this large. */
export async function POST(request: Request, { params }: { params: Promise<{ incident: string }> }): Promise<Response> {
  return answerUpload(await currentCaller(), (await params).incident, request);
}
