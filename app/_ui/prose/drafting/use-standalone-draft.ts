'use client';
/**
 * The draft of a leisure text, whether prose or a judgement. Follows saves made elsewhere, and saves before submitting.
 */
import { useEffect, useRef, useState } from 'react';
import type { StandaloneText, Prose } from '#contract/attempt/draft.ts';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import { savedElsewhere } from '#ui/draft/local-copy.ts';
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

const unsaved = 'Couldn’t save your latest changes. They’re kept in this browser. Try again.';
const unreachable = 'Couldn’t reach the server. Your text is kept in this browser. Try again.';

export function useStandaloneDraft({ account, text, server, begin, idle }: StandaloneDraftSettings) {
  const owner = { account, leisure: text };
  const work = useProseDraft({ owner, server, prose: server?.content.prose ?? begin, idle });
  const { draft } = work;
  const [sending, setSending] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  /** The text can be edited now. */
  const open = work.ready && !sending && draft.kept.sync.kind !== 'ended';

  const follow = useRef<{ owner: typeof owner; follow: typeof draft.follow }>(null);
  useEffect(() => {
    follow.current = { owner, follow: draft.follow };
  });
  useEffect(() => {
    // Tabs in this browser notify each other. Work from other machines is fetched when this tab regains focus.
    const onStorage = (event: StorageEvent) => void follow.current?.follow(savedElsewhere(follow.current.owner, event));
    const onFocus = () => void follow.current?.follow('newest');
    window.addEventListener('storage', onStorage);
    window.addEventListener('focus', onFocus);
    return () => {
      window.removeEventListener('storage', onStorage);
      window.removeEventListener('focus', onFocus);
    };
  }, []);

  /**
   * Resolves to the saved revision, or to the reason why the text cannot be submitted. The reason is null if the page
   * already shows it.
   */
  const save = async (): Promise<{ revision: number } | { refusal: string | null }> => {
    const sync = await draft.keeper?.flush();
    switch (sync?.kind) {
      case 'clean':
      case 'saved':
        return { revision: sync.known.revision };
      case 'too-large':
        return { refusal: sync.message };
      // The page already shows a dialog for a conflict, and a note above a text that has ended.
      case 'diverged':
      case 'ended':
        return { refusal: null };
      case 'offline':
        return { refusal: sync.trouble.kind === 'refused' ? sync.trouble.message : unreachable };
      case 'dirty':
      case 'saving':
      case undefined:
        return { refusal: unsaved };
    }
  };

  /**
   * Saves the text and passes it to `submit` with its revision (0 if nothing was ever saved). `submit` resolves to a
   * refusal, or null. Resolves to whether the text was accepted, in which case its draft is discarded.
   */
  const deliver = async (submit: (prose: Prose, revision: number) => Promise<string | null>): Promise<boolean> => {
    if (!open) return false;
    setSending(true);
    setRefusal(null);
    const saved = await save();
    const refused =
      'revision' in saved
        ? await submit(draft.read().prose ?? {}, saved.revision).catch(() => unreachable)
        : saved.refusal;
    if ('revision' in saved && refused === null) {
      draft.discard();
      return true;
    }
    setSending(false);
    setRefusal(refused);
    // A newer revision may have caused the refusal.
    void draft.follow('newest');
    return false;
  };

  const write = (change: (before: Prose) => Prose): void => {
    if (!open) return;
    setRefusal(null);
    work.write(change);
  };
  /** Clears the refusal once the user turns to another part of the page. */
  const dismiss = () => setRefusal(null);
  return { ...work, open, write, deliver, dismiss, sending, refusal };
}

export type StandaloneDraft = Omit<ReturnType<typeof useStandaloneDraft>, 'deliver' | 'dismiss'>;
