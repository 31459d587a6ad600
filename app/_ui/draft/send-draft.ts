/** Sends one save to the server, and interprets the answer for the editor. */
import {
  draftAnswerSchema,
  draftLimitBytes,
  draftTooLarge,
  standaloneName,
  type DraftSave,
} from '#contract/attempt/draft.ts';
import type { Language } from '#contract/language/languages.ts';
import { byteLength } from '#contract/text/codec.ts';
import type { DraftContent, ServerDraft, Trouble } from './draft-sync.ts';
import type { CopyOwner } from './local-copy.ts';
import { draftFor } from './prose-language.ts';

/** Browsers limit requests that outlive their page to 64 KiB. This leaves room for the request's overhead. */
const keepaliveBytes = 60_000;

export interface SentDraft {
  tab: string;
  /** The revision that this tab saw last. */
  base: number;
  content: DraftContent;
  /** How long there have been unsaved changes. */
  unsavedMs: number;
}

export type SaveAnswer =
  /** Times are in ms, by the server's clock. */
  | { kind: 'saved'; revision: number; savedAt: number; nextSaveMs?: number }
  /** `theirs` may be this tab's own save, if the answer to it was lost. */
  | { kind: 'diverged'; theirs: ServerDraft }
  | { kind: 'too-large'; message: string }
  | { kind: 'ended' }
  | { kind: 'failed'; trouble: Trouble };

/** An answer that takes longer than this is not coming. */
export const answerTimeoutMs = 10_000;
const unreachable: SaveAnswer = { kind: 'failed', trouble: { kind: 'unreachable' } };
const tooLarge: SaveAnswer = { kind: 'too-large', message: draftTooLarge };

/** The URL for saving and reading this work's drafts. */
export const draftAddress = (owner: CopyOwner): string =>
  `/api/drafts/${'attempt' in owner ? owner.attempt : `leisure/${standaloneName(owner.standalone)}`}`;

/**
 * Saves a draft at its address. Never rejects: every failure becomes an answer. A request that is small enough outlives
 * the page.
 */
export async function sendDraft(address: string, { tab, base, content, unsavedMs }: SentDraft): Promise<SaveAnswer> {
  const { language, source, prose } = content;
  if (byteLength(source) > draftLimitBytes) return tooLarge;
  const body = JSON.stringify({ tab, base, language, source, prose, unsavedMs } satisfies DraftSave);
  try {
    const response = await fetch(address, {
      method: 'PUT',
      headers: { 'Content-Type': 'application/json' },
      body,
      keepalive: byteLength(body) <= keepaliveBytes,
      signal: AbortSignal.timeout(answerTimeoutMs),
    });
    return readAnswer(response.status, await response.json().catch(() => null), language);
  } catch {
    return unreachable;
  }
}

/** Interprets the server's answer. Treats an unknown answer as temporary trouble. */
export function readAnswer(status: number, body: unknown, language: Language | null): SaveAnswer {
  // The route, the server or a proxy may have refused it, each in its own words.
  if (status === 413) return tooLarge;
  const parsed = draftAnswerSchema.safeParse(body);
  if (!parsed.success) return unreachable;
  const answer = parsed.data;
  switch (answer.kind) {
    case 'saved':
      return { kind: 'saved', revision: answer.revision, savedAt: answer.savedAt, nextSaveMs: answer.nextSaveMs };
    case 'ended':
      return { kind: 'ended' };
    case 'diverged':
      return { kind: 'diverged', theirs: draftFor(language, answer.theirs) };
    case 'refused':
      return { kind: 'failed', trouble: { kind: 'refused', message: answer.message } };
  }
}
