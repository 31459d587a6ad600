'use server';
/** The same as requests.ts, for programs that call server actions. Refusals are values, never redirects. */
import type { SubmitAnswer } from '#contract/job/submit.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { submitJob, type JobRequest } from './submit.ts';

/** Submits the source to be judged and kept. */
export async function submitSolution(input: JobRequest): Promise<SubmitAnswer> {
  return submitJob('submission', await currentCaller('seated'), input);
}

/** Runs the source against the visible scenario. A run does not count as a submission. */
export async function requestRun(input: JobRequest): Promise<SubmitAnswer> {
  return submitJob('run', await currentCaller('seated'), input);
}
