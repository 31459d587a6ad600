import { currentCaller } from '#server/requests/session/session.ts';
import { answerPosition, type LevelAddress } from '#server/work/level/requests.ts';

export const dynamic = 'force-dynamic';

export async function POST(request: Request, { params }: { params: Promise<LevelAddress> }): Promise<Response> {
  return answerPosition(await currentCaller(), await params, request);
}
