import { answerLevel, type LevelAddress } from '#server/level/requests.ts';
import { currentActor } from '#server/session/session.ts';

export const dynamic = 'force-dynamic';

export async function GET(_request: Request, { params }: { params: Promise<LevelAddress> }): Promise<Response> {
  return answerLevel(await currentActor(), await params);
}
