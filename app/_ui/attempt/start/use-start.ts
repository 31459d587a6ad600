'use client';
import { useActionState } from 'react';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import type { AttemptControls } from '../use-attempt.ts';
import type { LeftList } from './left-list.tsx';
import { useLeftBehind, type CompareCopy } from './use-left-behind.ts';

export interface StartActions {
  compareCopy: CompareCopy;
  /** Receives the form if the page's scripts haven't loaded yet. Resolves to a refusal, or null. */
  postStart(before: string | null, data: FormData): Promise<string | null>;
}

type EarlierAttempts = Parameters<typeof LeftList>[0]['attempts'];

/** Starts an attempt with or without scripts. `begin` brings along the unsaved work that the learner has chosen. */
export function useStart(account: string, attempts: EarlierAttempts, controls: AttemptControls, actions: StartActions) {
  const [postRefusal, post] = useActionState(actions.postStart, null);
  const over = attempts.map(({ id }) => ({ id, takesWork: id === controls.attempt?.id }));
  const behind = useLeftBehind(account, over, actions.compareCopy);
  return {
    attempts,
    behind,
    post,
    refusal: controls.refusal ?? postRefusal,
    begin: (mode: Mode, language?: Language | null) => controls.start(mode, behind.carry, language ?? undefined),
  };
}
