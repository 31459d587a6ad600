/** What the server has of a draft now: asked by an editor that opens, and by one that may be behind. */
import type { AttemptNews } from '../../../contract/attempt-events.ts';
import { draftSchema } from '../../../contract/draft.ts';
import { type Language } from '../../../contract/languages.ts';
import { newestDraftSchema } from '../../../contract/newest-draft.ts';
import type { ServerDraft } from './draft-sync.ts';
import type { Work } from './open-draft.ts';
import { draftFor, languageFor } from './prose-language.ts';

export type Newest =
  /** `attempt`: how it stands, where the draft is of one. */
  | { kind: 'known'; draft: ServerDraft; work: Work; attempt: AttemptNews | null }
  /** Nothing is saved yet, or nothing that may be seen now. */
  | { kind: 'nothing'; attempt: AttemptNews | null }
  /** It was handed in or sent, outside of attempts. */
  | { kind: 'ended' }
  /** The server may still say. */
  | { kind: 'unanswered' };

/** Asks at a draft's address. Never rejects: no answer within `patienceMs` is an answer, too. `language`: of the editor, where the draft names none. */
export async function askNewest(address: string, language: Language | null, patienceMs: number): Promise<Newest> {
  try {
    const response = await fetch(address, { cache: 'no-store', signal: AbortSignal.timeout(patienceMs) });
    return readNewest(response.status, await response.json().catch(() => null), language);
  } catch {
    return { kind: 'unanswered' };
  }
}

/** What the server's answer means: that of an attempt comes with the work in every language, any other is a draft alone. */
export function readNewest(status: number, body: unknown, language: Language | null): Newest {
  if (status === 410) return { kind: 'ended' };
  // Signed out, or not to be seen: the same question again helps nothing.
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

/**
 * What an editor opens with: the newest draft, and who lives. Who lives is looked at last, as another editor may begin while the server is
 * asked: what that one writes is its own, and nobody's to inherit.
 */
export async function askBeforeOpening(
  asked: Promise<Newest>,
  restored: Promise<unknown>,
  livingTabs: () => Promise<Set<string>>,
): Promise<{ newest: Newest; living: Set<string> }> {
  const [newest] = await Promise.all([asked, restored]);
  return { newest, living: await livingTabs() };
}
