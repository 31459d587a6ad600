/** A viewer's access to the conversations on a submission. Every read and every change of one starts here. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Discussion, Side } from '#contract/teaching/conversation.ts';
import { isUuid } from '#domain/uuid.ts';
import { seesAttempt } from './content.ts';
import { hidingOfComments, type Hiding } from './hiding.ts';
import { learnsIn, listMemberships } from './own-courses.ts';
import { listHidings } from './read-hidings.ts';
import type { Seen, Viewer } from './reader.ts';
import { isManagedBy, sharesWork } from './sharing.ts';

export interface ConversationAccess {
  submission: { id: string; accountId: string; kata: string; attemptId: string };
  side: Side;
  /** Those with which the learner shares their work. An instructor gets only their own, and an operator all. */
  cohorts: Discussion['cohorts'];
  /** What hides the comments from the reader for now. */
  hiding: Hiding | undefined;
}

/** Null if there is no such submission, or its author shares nothing with the viewer. `id` may be any string. */
export async function selectConversationAccess(viewer: Viewer, id: string): Promise<Seen<ConversationAccess> | null> {
  const select = { id: true, accountId: true, kata: true, attemptId: true };
  const submission = isUuid(id) ? await viewer.database.submission.findUnique({ where: { id }, select }) : null;
  if (submission === null) return null;
  const side = submission.accountId === viewer.id ? 'learner' : 'instructor';
  const [cohorts, hidings] = await Promise.all([listCohorts(viewer, submission), listHidings(viewer)]);
  if (side === 'instructor' && (cohorts.length === 0 || !(await seesAttempt(viewer, submission.attemptId))))
    return null;
  return { submission, side, cohorts, hiding: hidingOfComments(hidings, submission.kata) } as Seen<ConversationAccess>;
}

/** Those that the viewer instructs come first, then the one that the learner joined last. An own kata has only its own. */
const listCohorts = (viewer: Viewer, { accountId, kata }: ConversationAccess['submission']) => viewer.select<
  ConversationAccess['cohorts']
>`
  select c.id, c.name from "Membership" m join "Cohort" c on c.id = m."cohortId"
  where m."accountId" = ${accountId}::uuid and ${sharesWork}
    and ${isManagedBy({ ...viewer, operator: viewer.operator || viewer.id === accountId })}
    and c.id = coalesce((select "cohortId" from "OwnKata" where slug = ${kata}), c.id)
  order by ${isManagedBy({ ...viewer, operator: false })} desc, m."joinedAt" desc, c.id`;

/** Whether a learner can ask for help now, about any submission of theirs on this kata that they can see. */
export async function canAsk(viewer: Viewer, { own }: Pick<Kata, 'own'> = {}): Promise<boolean> {
  const cohorts = (await listMemberships(viewer)).filter(learnsIn);
  const shares = cohorts.some(({ id, shares }) => shares && id === (own?.cohort ?? id));
  return shares && !hidingOfComments(await listHidings(viewer));
}
