'use client';
/** Links from a verdict to the steps of a lesson. The workbench follows them in its task pane. */
import { createContext, use, type ReactNode } from 'react';
import { anchorOf } from './place.ts';

interface OpenLesson {
  /** The index of the step being written, or the number of steps once all have passed. */
  current: number;
  /** What to look at in the failure that this step opens with, while the verdict shows it. */
  look?: ReactNode;
}

/** Null except on a workbench in practice, for a kata with steps. */
export const InLesson = createContext<OpenLesson | null>(null);

/** `step` counts from 1. Renders nothing outside a lesson, or unless that step comes before the one being written. */
export function EarlierStepLink({ step, children }: { step: number; children?: ReactNode }) {
  const lesson = use(InLesson);
  if (!lesson || step > lesson.current) return null;
  return (
    <a className="print:hidden" href={`#${anchorOf({ kind: 'step', step })}`}>
      {children ?? `Read step ${step} again`}
    </a>
  );
}
