import { answerLevel, type LevelAddress } from '#server/level/requests.ts';
import { currentCaller } from '#server/session/session.ts';

export const dynamic = 'force-dynamic';

export async function GET(_request: Request, { params }: { params: Promise<LevelAddress> }): Promise<Response> {
  return answerLevel(await currentCaller(), await params);
}
