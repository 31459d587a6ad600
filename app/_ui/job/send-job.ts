/** Sends one submission or run to the server, and interprets the answer. */
import { bodyTooLarge } from '#contract/access/body-limits.ts';
import { submitAnswerSchema, type SubmitAnswer } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';
import type { ReplayChoice } from '#contract/verdict/replay.ts';

export interface JobRequest {
  kata: string;
  language: Language;
  source: string;
  /** The attempt that the page believes is open. */
  attempt?: string;
  /** How long the editor has had unsaved changes. */
  unsavedMs?: number;
  /** Makes a run play this counterexample. */
  replay?: ReplayChoice;
}

export type JobAnswer = SubmitAnswer | { kind: 'unreachable' };

const headers = { 'Content-Type': 'application/json' };

/** Never rejects, and never sends twice: a job whose answer was lost may have been accepted. */
export async function sendJob(address: string, request: JobRequest): Promise<JobAnswer> {
  try {
    const response = await fetch(address, { method: 'POST', headers, body: JSON.stringify(request) });
    // The server or a proxy may have refused it, each in its own words.
    if (response.status === 413) return { kind: 'refused', message: bodyTooLarge };
    return submitAnswerSchema.parse(await response.json());
  } catch {
    return { kind: 'unreachable' };
  }
}

/** Tells the site which code ran in this browser. Never rejects, because a run must also work offline. */
export async function noteRun({ attempt, language, source }: JobRequest): Promise<void> {
  const body = JSON.stringify({ language, source });
  await fetch(`/api/drafts/${attempt}/run`, { method: 'PUT', headers, body }).catch(() => undefined);
}
