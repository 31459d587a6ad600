'use client';
/** A draft that holds only prose. It needs no editor to load, so it opens at once. */
import { useLayoutEffect, useReducer } from 'react';
import type { Prose } from '#contract/attempt/draft.ts';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import type { CopyOwner } from '#ui/draft/local-copy.ts';
import { useDraft } from '#ui/draft/use-draft.ts';

const empty: Prose = {};

/** Shows `prose` unless something newer exists. An `idle` text cannot be edited, so its draft stays unopened. */
export function useProseDraft(owner: CopyOwner, server: ServerDraft | null, prose: Prose, idle = false) {
  const draft = useDraft(owner, { server, work: { language: null, sources: {}, prose } });
  const { open } = draft;
  const [, render] = useReducer((renders: number) => renders + 1, 0);
  // Open before the first paint, because a page restored by the Back button may hold an older text.
  useLayoutEffect(() => {
    if (idle) return;
    void open();
    // React subscribes to the store only after that paint, so it has not heard of the newer text.
    render();
  }, [idle, open]);
  return { draft, prose: draft.work.prose ?? empty, ready: draft.stage === 'open' };
}
