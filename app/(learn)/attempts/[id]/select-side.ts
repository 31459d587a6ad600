/**
 * Loads the version that a comparison's URL names: `d12` is this attempt's draft 12, `ID.d12` is a draft of another
 * attempt at the same kata, and anything else is a submission's id. Server only.
 */
import type { Prose } from '#contract/attempt/draft.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { visibilityOfAttempt, type SeenAttempt } from '#domain/work/access/visibility.ts';
import { selectOptionalRevision } from '#domain/work/draft/read-drafts.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';

export interface Side {
  id: string;
  /** Whether it belongs to this attempt. */
  own: boolean;
  href: string;
  at: Date;
  language: Language | null;
  source: string;
  prose: Prose | null;
  /** Set only for a judged submission. */
  verdict: Verdict | null;
}

const draftName = /^(?:([0-9a-f-]{36})\.)?d(\d{1,10})$/;

/** Returns null if this learner has no such version for this kata, or the viewer may not see it now. */
export async function selectOptionalSide(viewer: Viewer, attempt: SeenAttempt, id: string): Promise<Side | null> {
  const { kata, accountId } = attempt;
  const [isDraft, elsewhere, revision] = draftName.exec(id) ?? [];
  if (isDraft !== undefined) {
    const other = elsewhere === undefined ? null : await visibilityOfAttempt(viewer, elsewhere);
    if (other && (other.kind !== 'shown' || other.work.kata !== kata || other.work.accountId !== accountId))
      return null;
    const of = other?.work ?? attempt;
    const draft = await selectOptionalRevision(viewer, of, Number(revision));
    if (draft === null) return null;
    const { language, source, prose, savedAt } = draft;
    const href = `/attempts/${of.id}/drafts/${draft.revision}`;
    return { id, own: of.id === attempt.id, href, at: new Date(savedAt), language, source, prose, verdict: null };
  }
  const submission = await selectOptionalSubmission(viewer, id);
  if (submission === null || submission.kata !== kata || submission.owner !== accountId) return null;
  const { language, source, createdAt, state } = submission;
  const verdict = state.kind === 'done' ? state.verdict : null;
  const own = submission.attempt.id === attempt.id;
  return { id, own, href: `/submissions/${id}`, at: createdAt, language, source, prose: null, verdict };
}
