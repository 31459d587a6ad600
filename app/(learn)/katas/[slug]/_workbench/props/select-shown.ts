/** Selects the submission that the workbench shows: the one in the URL, or else the newest. Server only. */
import type { SubmissionState } from '#contract/job/progress.ts';
import { listedMax, type SubmissionRow } from '#contract/job/submit.ts';
import type { AttemptDetail } from '#domain/work/attempt/detail.ts';
import { lastToShow, listSubmissions } from '#domain/work/submission/list.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/session.ts';
import type { Followed } from '#ui/job/job.ts';

export type ShownSubmission = Followed<SubmissionState>;
export type Shown =
  /** `named` is true if the URL names it. */
  | { kind: 'known'; shown: ShownSubmission | null; named: boolean; submissions: SubmissionRow[] }
  /**
   * The named submission is someone else's, belongs to another kata or doesn't exist. The page treats all three alike.
   */
  | { kind: 'unknown' };

/** `attempt` is the one that accepts work. While its clock runs, the workbench offers no earlier code. */
export async function selectShown(
  actor: Actor,
  kata: string,
  attempt: AttemptDetail | null,
  named: string | string[] | undefined,
): Promise<Shown> {
  if (attempt && attempt.mode !== 'practice' && attempt.state.kind !== 'ended')
    return selectShownIn(actor, attempt, named);
  if (Array.isArray(named)) return { kind: 'unknown' };
  const submissions = await listSubmissions(asViewer(actor), { kata, limit: listedMax });
  return showAmong(actor, kata, submissions, named);
}

/** Keeps to one attempt. It ignores any other name, so that an old address never keeps a learner from their work. */
export async function selectShownIn(
  actor: Actor,
  attempt: { id: string; kata: string },
  named: unknown,
): Promise<Shown> {
  const own = await listSubmissions(asViewer(actor), { kata: attempt.kata, attempt: attempt.id, limit: listedMax });
  return showAmong(actor, attempt.kata, own, own.find(({ id }) => id === named)?.id);
}

async function showAmong(
  actor: Actor,
  kata: string,
  submissions: SubmissionRow[],
  named: string | undefined,
): Promise<Shown> {
  const id = named ?? lastToShow(submissions)?.id;
  if (id === undefined) return { kind: 'known', shown: null, named: false, submissions };
  const found = await selectOptionalSubmission(asViewer(actor), id);
  // The workbench shows only the actor's own work. Other learners' submissions have their own page.
  if (found === null || found.owner !== actor.id || found.kata !== kata) return { kind: 'unknown' };
  const { language, source, createdAt, state } = found;
  const subject = { id, language, source, createdAt: createdAt.getTime() };
  const shown = { subject, state, connection: 'live' } as const;
  return { kind: 'known', shown, named: named !== undefined, submissions };
}
