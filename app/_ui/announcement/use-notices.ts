'use client';
/** The notices that an attempt shows. A dismissed one stays away from that attempt until it changes. */
import { useState } from 'react';
import { z } from 'zod';
import type { HeardCohort, Notice } from '#contract/teaching/announcements.ts';

export interface Notices {
  shown: readonly { key: string; from: string; notice: Notice }[];
  dismiss(key: string): void;
}

const storageKey = 'quorum-dojo:dismissed-notices';
const rememberedMax = 30;

/** Without storage, a dismissal lasts until the page is reloaded. */
function readDismissed(): string[] {
  try {
    return z.array(z.string()).parse(JSON.parse(localStorage.getItem(storageKey) ?? '[]'));
  } catch {
    return [];
  }
}

/** `cohorts` comes from the attempt's stream, so the server renders no notice. */
export function useNotices(attempt: string | undefined, cohorts: readonly HeardCohort[] = []): Notices {
  const [dismissed, setDismissed] = useState(() => (typeof window === 'undefined' ? [] : readDismissed()));
  return {
    shown: cohorts
      .flatMap(({ id, name, notice }) => (notice ? { key: `${attempt} ${id} ${notice.at}`, from: name, notice } : []))
      .filter(({ key }) => !dismissed.includes(key)),
    dismiss(key) {
      setDismissed([...dismissed, key]);
      try {
        localStorage.setItem(storageKey, JSON.stringify([...readDismissed(), key].slice(-rememberedMax)));
      } catch {}
    },
  };
}
