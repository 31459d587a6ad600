'use client';
/** Ends or finishes the workbench's attempt, after saving the current draft. */
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Obstacle } from '#contract/attempt/attempt.ts';
import { unsavedWords } from '#ui/draft/unsaved-words.ts';
import type { WorkbenchState } from './use-workbench.ts';

/** The open dialog. Outside an exam, `finish` opens only if something stands in the way of finishing. */
type Asking = 'end' | 'finish' | null;

export function useEnding(kata: Kata, { controls, jobs, solution: { draft }, passed, finished }: WorkbenchState) {
  const router = useRouter();
  const [asking, ask] = useState<Asking>(null);
  /** The page shows the wait for the last save at once, because saving can be slow. */
  const [saving, setSaving] = useState(false);
  /** Whether a try has failed since the dialog opened. */
  const [failed, setFailed] = useState(false);
  const busy = saving || controls.ending !== null;
  const saveAndEnd = async (despite?: Obstacle): Promise<boolean> => {
    controls.clearRefusal();
    setSaving(true);
    // The server submits its own copy, so everything must be saved first. A submission that the end overtook would land
    // in practice, and the end would submit its code a second time.
    const [sync] = await Promise.all([draft.flush(), jobs.settled()]);
    setSaving(false);
    const unsaved = unsavedWords(sync);
    if (unsaved !== null && despite !== 'anything') {
      controls.refuse(unsaved);
      return false;
    }
    // In overtime the deadline has already ended it.
    return controls.phase !== 'open' || controls.end('handed-in', despite);
  };
  /** Resolves to whether the attempt has ended. */
  const end = async (despite?: Obstacle): Promise<boolean> => {
    const ended = await saveAndEnd(despite);
    setFailed(!ended);
    if (!ended) return false;
    ask(null);
    if (passed && !controls.attempt?.exam) router.push(`/katas/${kata.slug}/passed`);
    return true;
  };
  const finish = async () => {
    if (busy) return;
    controls.clearRefusal();
    if (!finished || !(await end())) ask('finish');
  };
  const close = () => {
    controls.clearRefusal();
    setFailed(false);
    ask(null);
  };
  return { asking, ask, close, busy, failed, end, finish };
}

export type Ending = ReturnType<typeof useEnding>;
