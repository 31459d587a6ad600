'use client';
/** Prose in an editor, saved in this browser at every change and on the server after every pause. */
import { useLayoutEffect, useRef, useState } from 'react';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import type { DraftContent, ServerDraft } from '#ui/draft/draft-sync.ts';
import type { CopyOwner } from '#ui/draft/local-copy.ts';
import { useDraft } from '#ui/draft/use-draft.ts';

export interface ProseDraftSettings {
  owner: CopyOwner;
  server: ServerDraft | null;
  /** The text to show if this browser has nothing newer. */
  prose: Prose;
  /** No attempt is open, so there is nothing to save. */
  idle?: boolean;
  onAttempt?(news: AttemptNews): void;
}

export function useProseDraft({ owner, server, prose: begin, idle = false, onAttempt }: ProseDraftSettings) {
  const [prose, setProse] = useState(begin);
  const [ready, setReady] = useState(false);
  const [recovered, setRecovered] = useState(false);
  /** The latest text, even before it is rendered. */
  const current = useRef(prose);
  const put = (next: Prose) => {
    current.current = next;
    setProse(next);
  };
  const work = { language: null, sources: {}, prose: begin };
  const show = (content: DraftContent) => put(content.prose ?? {});
  const draft = useDraft({ owner, server, work, show, onAttempt });

  const open = useRef(draft.open);
  const opening = useRef(false);
  // Open before the first paint, because a page restored by the Back button may hold an older text.
  useLayoutEffect(() => {
    if (idle || opening.current) return;
    opening.current = true;
    void open.current().then((opened) => {
      if (!opened) return;
      put(opened.prose ?? {});
      setRecovered(opened.recovered);
      setReady(true);
    });
  }, [idle]);

  const write = (change: (before: Prose) => Prose) => {
    put(change(current.current));
    draft.changed({ prose: current.current });
  };
  return { prose, ready: ready && !draft.checking, recovered, write, draft };
}
