'use client';
/** Submit, and focus a pane. Each command also brings the right pane to the front. */
import { useRef } from 'react';
import { useFront } from '#ui/desk/desk.tsx';
import { useShortcuts } from '#ui/keyboard/use-shortcuts.ts';
import type { AnalysisSheetHandle } from '#ui/prose/analysis/analysis-sheet.tsx';
import { holds } from '#ui/prose/analysis/live-findings.ts';
import type { AnalysisState } from './use-analysis-attempt.ts';

const paneNames = ['incident', 'write', 'checks'] as const;
export type PaneName = (typeof paneNames)[number];

/** Calls `onConfirm` when the learner submits an analysis that passes its checks. */
export function useAnalysisCommands({ isWriting, findings }: AnalysisState, onConfirm: () => void) {
  const front = useFront<PaneName>('write');
  const sheet = useRef<AnalysisSheetHandle>(null);
  const bodies = {
    incident: useRef<HTMLDivElement>(null),
    write: useRef<HTMLDivElement>(null),
    checks: useRef<HTMLDivElement>(null),
  };
  const focus = (pane: PaneName) => {
    front.showNow(pane);
    (pane === 'write' && isWriting ? sheet : bodies[pane]).current?.focus();
  };
  const submit = () => {
    if (!isWriting) return;
    if (holds(findings)) onConfirm();
    else focus('checks');
  };
  useShortcuts({ submit, focusPane: (index) => focus(paneNames[index]!) });
  return { front, sheet, bodies, submit };
}

export type AnalysisCommands = ReturnType<typeof useAnalysisCommands>;
