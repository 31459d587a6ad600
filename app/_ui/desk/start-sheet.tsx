'use client';
/** The contents of the pane that offers to start an attempt. */
import { useActionState, type ReactNode } from 'react';
import type { Mode } from '../../../contract/attempt.ts';
import { RefusalNote } from '../attempt/refusal-text.tsx';
import type { AttemptControls } from '../attempt/use-attempt.ts';
import { LeftList } from '../draft/left-list.tsx';
import { useLeftBehind, type CompareCopy } from '../draft/use-left-behind.ts';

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
    begin: (mode: Mode) => controls.start(mode, behind.carry),
  };
}

export const clockTerms =
  'The clock runs on the server. Your work is saved as you type and submitted when time is up, even if you close the browser.';

interface StartSheetProps {
  start: ReturnType<typeof useStart>;
  /** Sets the column's width and top padding. */
  className: string;
  /** How the last attempt ended and what to do next. */
  notes: ReactNode;
  /** The time limit, in a few sentences. */
  terms: ReactNode;
  /** The modes to choose from. */
  children: ReactNode;
}

export function StartSheet({ start, className, notes, terms, children }: StartSheetProps) {
  return (
    <>
      <div className="pane-head">
        <h2>Start an attempt</h2>
      </div>
      <div className="pane-body">
        <div className={`mx-auto ${className}`}>
          {notes}
          <p className="text-13 text-ink-2">{terms}</p>
          <RefusalNote message={start.refusal} className="mt-3" />
          <LeftList behind={start.behind} attempts={start.attempts} />
          {children}
        </div>
      </div>
    </>
  );
}
