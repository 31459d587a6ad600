'use server';
/** The server action for the spotting drill. */
import { currentActor } from '../session/session.ts';
import { answerVignette, type Answered } from './answer.ts';

/** Records an answer and returns its result. */
export async function submitSpotting(given: unknown): Promise<Answered> {
  return answerVignette(await currentActor(), given);
}
