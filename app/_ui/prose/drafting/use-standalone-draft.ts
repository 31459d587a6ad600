'use client';
/** The draft of a text outside an attempt, whether prose or a judgement. Saves it before it is submitted. */
import { useState } from 'react';
import type { StandaloneText, Prose } from '#contract/attempt/draft.ts';
import { isSaved, type ServerDraft } from '#ui/draft/draft-sync.ts';
import { unsavedWords } from '#ui/draft/unsaved-words.ts';
import { useProseDraft } from './use-prose-draft.ts';

export interface StandaloneDraftSettings {
  account: string;
  text: StandaloneText;
  /** The newest revision when the page was rendered. */
  server: ServerDraft | null;
  /** The initial text if there is no draft. */
  begin: Prose;
  /** The text cannot be edited now, so nothing is saved. */
  idle?: boolean;
}

const unreachable = 'Couldn’t reach the server. Your text is kept in this browser. Try again.';

export function useStandaloneDraft({ account, text, server, begin, idle }: StandaloneDraftSettings) {
  const work = useProseDraft({ account, standalone: text }, server, server?.content.prose ?? begin, idle);
  const { draft } = work;
  const [sending, setSending] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  /** The text can be edited now. */
  const open = work.ready && !sending && draft.sync.kind !== 'ended';

  /**
   * Saves the text and passes it to `submit` with its revision (0 if nothing was ever saved). `submit` resolves to a
   * refusal, or null. Resolves to whether the text was accepted, in which case its draft is discarded.
   */
  const deliver = async (submit: (prose: Prose, revision: number) => Promise<string | null>): Promise<boolean> => {
    if (!open) return false;
    setSending(true);
    setRefusal(null);
    const sync = await draft.flush();
    const refused = isSaved(sync)
      ? await submit(draft.current().work.prose ?? {}, sync.known.revision).catch(() => unreachable)
      : unsavedWords(sync, unreachable);
    if (refused === null) {
      draft.discard();
      return true;
    }
    setSending(false);
    // The page already shows a dialog for a conflict, and a note above a text that has ended.
    setRefusal(sync.kind === 'diverged' || sync.kind === 'ended' ? null : refused);
    // A newer revision may have caused the refusal.
    void draft.follow('newest');
    return false;
  };

  const write = (change: (before: Prose) => Prose): void => {
    if (!open) return;
    setRefusal(null);
    draft.writeProse(change);
  };
  /** Clears the refusal once the user turns to another part of the page. */
  const dismiss = () => setRefusal(null);
  return { ...work, open, write, deliver, dismiss, sending, refusal };
}

export type StandaloneDraft = Omit<ReturnType<typeof useStandaloneDraft>, 'deliver' | 'dismiss'>;
