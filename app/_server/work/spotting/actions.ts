'use server';
/** The server action for the spotting drill. */
import { currentCaller } from '#server/requests/session/session.ts';
import { answerStory, type Answered } from './answer.ts';

/** Records an answer and returns its result. */
export async function submitSpotting(given: unknown): Promise<Answered> {
  return answerStory(await currentCaller(), given);
}
