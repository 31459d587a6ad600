/** Asks the server for the current draft, for an editor that is opening or may be behind. */
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import { draftSchema } from '#contract/attempt/draft.ts';
import { newestDraftSchema, type Work } from '#contract/attempt/newest-draft.ts';
import type { Language } from '#contract/language/languages.ts';
import type { ServerDraft } from './draft-sync.ts';
import { draftFor, languageFor } from './prose-language.ts';

export type Newest =
  /** `attempt` is the attempt's state; null for a standalone draft. */
  | { kind: 'known'; draft: ServerDraft; work: Work; attempt: AttemptNews | null }
  /** Nothing is saved yet, or nothing that may be seen now. */
  | { kind: 'nothing'; attempt: AttemptNews | null }
  /** The standalone text was submitted. */
  | { kind: 'ended' }
  /** The server did not answer, but a retry may work. */
  | { kind: 'unanswered' };

/** Never rejects: silence for `timeoutMs` gives `unanswered`. `language` is the editor's own, or null for prose. */
export async function askNewest(address: string, language: Language | null, timeoutMs: number): Promise<Newest> {
  try {
    const response = await fetch(address, { cache: 'no-store', signal: AbortSignal.timeout(timeoutMs) });
    return readNewest(response.status, await response.json().catch(() => null), language);
  } catch {
    return { kind: 'unanswered' };
  }
}

/**
 * Interprets the server's answer. An attempt's draft comes with the work in every language; a standalone draft comes
 * alone.
 */
export function readNewest(status: number, body: unknown, language: Language | null): Newest {
  if (status === 410) return { kind: 'ended' };
  // The user is signed out or may not see the draft, so retrying will not help.
  if (status >= 400 && status < 500 && status !== 429) return { kind: 'nothing', attempt: null };
  const ofAttempt = newestDraftSchema.safeParse(body).data;
  if (ofAttempt) {
    const { draft, work, attempt } = ofAttempt;
    if (draft === null) return { kind: 'nothing', attempt };
    return {
      kind: 'known',
      draft: draftFor(language, draft),
      work: { ...work, language: languageFor(language, work.language) },
      attempt,
    };
  }
  const alone = draftSchema.safeParse(body).data;
  if (!alone) return { kind: 'unanswered' };
  const work = { language, sources: {}, prose: alone.prose };
  return { kind: 'known', draft: draftFor(language, alone), work, attempt: null };
}
