'use client';
import { useActionState } from 'react';
import type { AttemptControls } from '../use-attempt.ts';
import type { LeftList } from './left-list.tsx';
import { useLeftBehind, type CompareCopy } from './use-left-behind.ts';

export interface StartActions {
  compareCopy: CompareCopy;
  /** Receives the form if the page's scripts haven't loaded yet. Resolves to a refusal, or null. */
  postStart(before: string | null, data: FormData): Promise<string | null>;
}

type EarlierAttempts = Parameters<typeof LeftList>[0]['attempts'];

/** What every start form needs: a post that works without scripts, and the unsaved work that it may bring along. */
export function useStart(account: string, attempts: EarlierAttempts, controls: AttemptControls, actions: StartActions) {
  const [postRefusal, post] = useActionState(actions.postStart, null);
  const over = attempts.map(({ id }) => ({ id, takesWork: id === controls.attempt?.id }));
  const behind = useLeftBehind(account, over, actions.compareCopy);
  return {
    behind,
    post,
    refusal: controls.refusal ?? postRefusal,
  };
}
