'use server';
/** What the drill's page asks for. */
import { currentActor } from '../account/session.ts';
import { answerVignette, type Answered } from './answer.ts';

/** Records an answer and tells what became of it. */
export async function submitSpotting(given: unknown): Promise<Answered> {
  return answerVignette(await currentActor(), given);
}
