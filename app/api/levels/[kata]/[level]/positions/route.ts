import { answerPosition, type LevelAddress } from '#server/level/requests.ts';
import { currentCaller } from '#server/session/session.ts';

export const dynamic = 'force-dynamic';

export async function POST(request: Request, { params }: { params: Promise<LevelAddress> }): Promise<Response> {
  return answerPosition(await currentCaller(), await params, request);
}
