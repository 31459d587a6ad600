'use client';
/** A reviewer's saved remarks, which all fields of a page share. */
import { createContext, useState } from 'react';
import { removeRemark, saveRemark } from '#server/work/review/actions.ts';
import type { RemarksKept, SavedRemark } from '#server/work/review/saved-remarks.ts';

export interface SavedRemarks {
  remarks: readonly SavedRemark[];
  /** Both resolve to the reason for a refusal, or to null. */
  save(text: string): Promise<string | null>;
  remove(id: string): Promise<string | null>;
}

export const SavedRemarksContext = createContext<SavedRemarks | null>(null);

export function useSavedRemarks(first: readonly SavedRemark[]): SavedRemarks {
  const [remarks, setRemarks] = useState(first);
  const follow = async (asked: Promise<RemarksKept>) => {
    const answer = await asked.catch(() => null);
    if (answer === null) return 'Couldn’t reach the server. Try again.';
    if (answer.kind === 'refused') return answer.message;
    setRemarks(answer.remarks);
    return null;
  };
  return { remarks, save: (text) => follow(saveRemark({ text })), remove: (id) => follow(removeRemark({ id })) };
}
