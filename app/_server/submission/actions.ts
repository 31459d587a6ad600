'use server';
/** The same as requests.ts, for programs that call server actions. Refusals are values, never redirects. */
import { currentActor } from '../session/session.ts';
import { handIn, type HandIn } from './submit.ts';
import type { SubmitAnswer } from '#contract/job/submit.ts';

/** Submits the source to be judged and kept. */
export async function submitSolution(input: HandIn): Promise<SubmitAnswer> {
  return handIn('submission', await currentActor(), input);
}

/** Runs the source against the visible scenario. A run does not count as a submission. */
export async function requestRun(input: HandIn): Promise<SubmitAnswer> {
  return handIn('run', await currentActor(), input);
}
