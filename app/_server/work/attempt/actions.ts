'use server';
/** The server actions for attempts. Refusals are values, so that a redirect never loses a learner's work. */
import { redirect } from 'next/navigation';
import type { CopyKnown } from '#domain/work/draft/read-drafts.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { grant, type Granted, type GrantMinutes } from './grant.ts';
import {
  askAboutCopy,
  end,
  noteHint,
  start,
  startByForm,
  type EndAnswer,
  type EndRequest,
  type HintOpened,
  type OpenHint,
  type Start,
  type Started,
  type UnsavedCopy,
} from './requests.ts';

/** Starts an attempt at a kata, or returns the open one. */
export async function startAttempt(input: Start): Promise<Started> {
  return start(await currentCaller(), input);
}

/** Starts an attempt from a native form post and redirects to its page. Returns the reason if the start is refused. */
export async function postStart(_before: string | null, data: FormData): Promise<string | null> {
  const posted = await startByForm(await currentCaller(), data);
  if (posted.kind === 'refused') return posted.message;
  redirect(posted.path);
}

/** Ends an open attempt, either submitting the saved but unsubmitted work or giving up. Save the draft first. */
export async function endAttempt(input: EndRequest): Promise<EndAnswer> {
  return end(await currentCaller('seated'), input);
}

/** Records that the learner opened a hint. */
export async function openHint(input: OpenHint): Promise<HintOpened> {
  return noteHint(await currentCaller('seated'), input);
}

/** Says whether the server has a text that the browser kept but never saw saved. */
export async function compareCopy(input: UnsavedCopy): Promise<CopyKnown> {
  return askAboutCopy(await currentCaller('seated'), input);
}

/** Grants extra minutes to a learner whose clock is running. */
export async function grantMinutes(input: GrantMinutes): Promise<Granted> {
  return grant(await currentCaller(), input);
}
