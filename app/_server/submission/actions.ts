'use server';
/** The server actions for the workbench. Refusals are values, so that a redirect never loses a learner's code. */
import { currentActor } from '../account/session.ts';
import { handIn } from './hand-in.ts';
import type { HandedIn, HandIn } from './hand-in.ts';

/** Submits the source to be judged and kept. */
export async function submitSolution(input: HandIn): Promise<HandedIn> {
  return handIn('submission', await currentActor(), input);
}

/** Runs the source against the visible scenario. A run does not count as a submission. */
export async function requestRun(input: HandIn): Promise<HandedIn> {
  return handIn('run', await currentActor(), input);
}
