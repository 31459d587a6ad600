/**
 * Loads the version that a comparison's URL names: `d12` is this attempt's draft 12, `ID.d12` is a draft of another
 * attempt at the same kata, and anything else is a submission's id. Server only.
 */
import type { Prose } from '#contract/attempt/draft.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { visibilityOfAttempt } from '#domain/work/access/visibility.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/session.ts';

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

/** Returns null if this learner has no such version for this kata, or the actor may not see it now. */
export async function selectOptionalSide(
  actor: Actor,
  { attempt, kata, owner }: { attempt: string; kata: string; owner: string },
  id: string,
): Promise<Side | null> {
  const [isDraft, elsewhere, revision] = draftName.exec(id) ?? [];
  if (isDraft !== undefined) {
    const of = elsewhere ?? attempt;
    if (elsewhere !== undefined) {
      const visibility = await visibilityOfAttempt(asViewer(actor), elsewhere);
      if (visibility.kind !== 'shown' || visibility.work.kata !== kata || visibility.work.accountId !== owner)
        return null;
    }
    const draft = await selectOptionalDraft(asViewer(actor), of, Number(revision));
    if (draft === null) return null;
    const { language, source, prose, savedAt } = draft;
    return {
      id,
      own: of === attempt,
      href: `/attempts/${of}/drafts/${draft.revision}`,
      at: new Date(savedAt),
      language,
      source,
      prose,
      verdict: null,
    };
  }
  const submission = await selectOptionalSubmission(asViewer(actor), id);
  if (submission === null || submission.kata !== kata || submission.owner !== owner) return null;
  const { language, source, createdAt, state } = submission;
  const verdict = state.kind === 'done' ? state.verdict : null;
  const own = submission.attempt.id === attempt;
  return { id, own, href: `/submissions/${id}`, at: createdAt, language, source, prose: null, verdict };
}
