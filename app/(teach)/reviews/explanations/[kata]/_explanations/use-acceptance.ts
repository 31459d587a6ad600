'use client';
/** Which explanations of a page are ticked, and the step that accepts them and turns the page. */
import { useRouter } from 'next/navigation';
import { useLayoutEffect, useState, useTransition } from 'react';
import type { Rubric } from '#content/prose/rubric.ts';
import { submitAcceptances } from '#server/work/review/actions.ts';
import type { PageAccepted, WaitingExplanation } from '#server/work/review/explanations.ts';

export type ExplanationRow = WaitingExplanation & { href: string };

export interface ShownPage {
  rubric: Rubric;
  rows: readonly ExplanationRow[];
  /** The page after this one, which does not repeat the texts that were left out. */
  next: string;
}

export type Accepted = Extract<PageAccepted, { kind: 'done' }>;

const unreachable = 'Couldn’t reach the server. Your ticks are kept. Try again.';

export function useAcceptance(page: ShownPage | null) {
  const router = useRouter();
  const [leftOut, leaveOut] = useLeftOut();
  const [sending, startSending] = useTransition();
  const [accepted, setAccepted] = useState<Accepted | null>(null);
  const [refusal, setRefusal] = useState<string | null>(null);
  const ticked = page?.rows.filter(({ id, begun }) => !begun && !leftOut.includes(id)) ?? [];

  const accept = () => {
    if (page === null || sending) return;
    startSending(async () => {
      const shown = ticked.map(({ id, seen }) => ({ writing: id, seen }));
      const unanswered = { kind: 'refused', message: unreachable } as const;
      const answer = shown.length === 0 ? null : await submitAcceptances({ shown }).catch(() => unanswered);
      if (answer?.kind === 'refused') return setRefusal(answer.message);
      startSending(() => {
        setRefusal(null);
        setAccepted(answer);
        router.replace(page.next);
        router.refresh();
      });
    });
  };
  return { ticked, leaveOut, sending, accepted, refusal, accept };
}

export type Acceptance = ReturnType<typeof useAcceptance>;

const storageKey = 'quorum-dojo/left-out';

/** The tab remembers them, so that a sentence does not come back ticked after a reload or a full review of another. */
function useLeftOut() {
  const [ids, setIds] = useState<readonly string[]>([]);
  useLayoutEffect(() => setIds(readLeftOut()), []);
  const leaveOut = (id: string, out: boolean) => {
    const next = [...ids.filter((each) => each !== id), ...(out ? [id] : [])];
    setIds(next);
    try {
      sessionStorage.setItem(storageKey, next.join(' '));
    } catch {
      // Without storage, the ticks last as long as the page.
    }
  };
  return [ids, leaveOut] as const;
}

function readLeftOut(): string[] {
  try {
    return sessionStorage.getItem(storageKey)?.split(' ') ?? [];
  } catch {
    return [];
  }
}
