'use server';
/** The server actions for reviews. Refusals are values, so that a redirect never loses a user's text. */
import { currentCaller } from '#server/requests/session/session.ts';
import { acceptExplanations, type PageAccepted } from './explanations.ts';
import { findNextText, renewHold, type HoldRenewed, type NextFound } from './holds.ts';
import { recordReview, recordSelfAssessment, type Reviewed } from './record-review.ts';
import { dropRemark, keepRemark, type RemarksKept } from './saved-remarks.ts';

/** Saves the marks on a learner's prose, which accept or return it. */
export async function submitReview(given: unknown): Promise<Reviewed> {
  return recordReview(await currentCaller(), given);
}

/** Returns the address of the reviewer's next text, and keeps colleagues away from it. */
export async function takeNext(given: unknown): Promise<NextFound> {
  return findNextText(await currentCaller(), given);
}

/** Tells colleagues that the reviewer still has a text open. */
export async function keepOpen(given: unknown): Promise<HoldRenewed> {
  return renewHold(await currentCaller(), given);
}

/** Records the writer's own marks, if no instructor reviews their work. */
export async function submitSelfAssessment(given: unknown): Promise<Reviewed> {
  return recordSelfAssessment(await currentCaller(), given);
}

/** Accepts the ticked explanations of a page. */
export async function submitAcceptances(given: unknown): Promise<PageAccepted> {
  return acceptExplanations(await currentCaller(), given);
}

/** Keeps a remark for the reviewer's further reviews. */
export async function saveRemark(given: unknown): Promise<RemarksKept> {
  return keepRemark(await currentCaller(), given);
}

/** Removes one of the reviewer's saved remarks. */
export async function removeRemark(given: unknown): Promise<RemarksKept> {
  return dropRemark(await currentCaller(), given);
}
