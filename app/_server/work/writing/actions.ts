'use server';
/** The server actions for written work. Refusals are values, so that a redirect never loses a text. */
import type { WritingResult } from '#domain/work/writing/submit.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { giveFeedback, type FeedbackGiven } from './keys.ts';
import { openKey, type KeyOpened } from './show-key.ts';
import { receiveExplanation, receiveRevision } from './standalone-texts.ts';

/** Submits a one-sentence explanation of a kata. */
export async function submitExplanation(given: unknown): Promise<WritingResult> {
  return receiveExplanation(await currentCaller(), given);
}

/** Submits a new version of returned work. */
export async function submitRevision(given: unknown): Promise<WritingResult> {
  return receiveRevision(await currentCaller(), given);
}

/** Opens the key to the caller's own text, if it waits only for their request. */
export async function showKey(given: unknown): Promise<KeyOpened> {
  return openKey(await currentCaller(), given);
}

/** Returns the key to one answered question of an analysis in practice. */
export async function checkAnswer(given: unknown): Promise<FeedbackGiven> {
  return giveFeedback(await currentCaller(), given);
}
