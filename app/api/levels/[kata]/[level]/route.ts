import { currentCaller } from '#server/requests/session/session.ts';
import { answerLevel, type LevelAddress } from '#server/work/level/requests.ts';

export const dynamic = 'force-dynamic';

export async function GET(_request: Request, { params }: { params: Promise<LevelAddress> }): Promise<Response> {
  return answerLevel(await currentCaller(), await params);
}
