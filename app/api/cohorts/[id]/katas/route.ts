import { answerKataUpload } from '#server/cohorts/kata/answer-upload.ts';
import { currentCaller } from '#server/requests/session/session.ts';

export const dynamic = 'force-dynamic';

/** A route, because all server actions share one size limit, and only instructors may send files this large. */
export async function POST(request: Request, { params }: { params: Promise<{ id: string }> }): Promise<Response> {
  return answerKataUpload(await currentCaller(), (await params).id, request);
}
