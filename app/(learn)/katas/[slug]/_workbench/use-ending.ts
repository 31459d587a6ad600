'use client';
/** Ends, finishes or replaces the workbench's attempt, after saving the current draft. */
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { EndAs } from '#ui/attempt/end-dialog.tsx';
import { unsavedWords } from '#ui/draft/unsaved-words.ts';
import type { WorkbenchState } from './use-workbench.ts';

/** The open dialog. Outside an exam, `finish` opens only if something stands in the way of finishing. */
type Asking = 'end' | 'give-up' | 'finish' | 'start' | null;

export function useEnding(
  kata: Kata,
  { controls, jobs, solution: { draft, language }, passed, finished }: WorkbenchState,
) {
  const router = useRouter();
  const [asking, ask] = useState<Asking>(null);
  /** The step that is waiting for the last save. The page shows it at once, because saving can be slow. */
  const [savingFor, setSavingFor] = useState<EndAs | Mode | null>(null);
  const busy = controls.ending !== null || isEnd(savingFor);
  /** Saves pending changes. Resolves to the reason if that fails, and to null otherwise. */
  const saveFor = async (step: EndAs | Mode): Promise<string | null> => {
    controls.clearRefusal();
    setSavingFor(step);
    // A submission that the end overtook would land in practice, and the end would submit its code a second time.
    const [sync] = await Promise.all([draft.flush(), jobs.settled()]);
    setSavingFor(null);
    return unsavedWords(sync);
  };
  /** Resolves to whether the attempt has ended. */
  const end = async (as: EndAs): Promise<boolean> => {
    // The server submits its own copy, so everything must be saved first. Abandoned work stays in the history if it can
    // be saved.
    const unsaved = await saveFor(as);
    if (as === 'handed-in' && unsaved !== null) {
      controls.refuse(unsaved);
      return false;
    }
    // In overtime the deadline has already ended it.
    if (controls.phase === 'open' && !(await controls.end(as))) return false;
    ask(null);
    if (passed && !controls.attempt?.exam) router.push(`/katas/${kata.slug}/passed`);
    return true;
  };
  const finish = async () => {
    if (busy) return;
    controls.clearRefusal();
    if (!finished || !(await end('handed-in'))) ask('finish');
  };
  const start = async (mode: Mode) => {
    // Starting ends the open practice attempt, which must keep all its work too.
    const unsaved = await saveFor(mode);
    if (unsaved !== null && draft.current().sync.kind !== 'ended') return controls.refuse(unsaved);
    if (await controls.start(mode, undefined, language)) ask(null);
  };
  const close = () => {
    controls.clearRefusal();
    ask(null);
  };
  const starting = controls.starting ?? (isEnd(savingFor) ? null : savingFor);
  return { asking, ask, close, busy, end, finish, starting, start };
}

export type Ending = ReturnType<typeof useEnding>;

const isEnd = (step: EndAs | Mode | null): step is EndAs => step === 'handed-in' || step === 'abandoned';
