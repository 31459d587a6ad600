'use client';
/** The viewer over the workbench, with the attempt's clock. */
import { useEffect, useMemo, type ReactNode } from 'react';
import { executionOf } from '../../../../contract/execution.ts';
import { rulesOf } from '../../../../contract/verdict.ts';
import { Timer } from '../../../_ui/attempt/timer.tsx';
import { focusMain } from '../../../_ui/attempt/use-arrival-focus.ts';
import type { ActiveAttempt } from '../../../_ui/desk/attempt-bar.tsx';
import { executionPath } from '../../../_ui/viewer/execution.ts';
import { Viewer } from '../../../_ui/viewer/viewer.tsx';
import { useDiscussion } from '../../submissions/_conversation/use-discussion.ts';
import { useStepComments } from '../../submissions/_conversation/use-step-comments.tsx';
import type { Viewed } from './use-viewing.ts';

interface BenchViewerProps {
  viewed: Viewed;
  active: ActiveAttempt;
  /** Whether the learner can ask for help. */
  asks: boolean;
  /** The attempt's notices, which would otherwise be covered. */
  foot: ReactNode;
  onBack(): void;
}

/** Render it before the workbench, so that the link to the main content finds the viewer's. */
export function BenchViewer({ viewed, active, asks, foot, onBack }: BenchViewerProps) {
  const { submission, verdict, name, step } = viewed;
  const cameFor = step !== undefined;
  const comments = useStepComments(useDiscussion(submission, asks || cameFor ? 'load' : null), name, cameFor);
  const execution = useMemo(() => executionOf(verdict, name), [verdict, name]);
  useEffect(focusMain, []);
  if (execution === null) return null;
  const timer = <Timer attempt={active.attempt} clock={active.clock} drafted={active.kept.sync.known.revision > 0} />;
  return (
    <div className="viewer-cover">
      <Viewer
        execution={execution}
        kata={verdict.kata}
        part={verdict.part}
        suite={verdict.suite}
        rule={rulesOf(verdict)?.find(({ id }) => id === name) ?? null}
        crumbs={[]}
        at={step ?? null}
        comments={comments}
        attempt={{ timer, onBack }}
        path={executionPath(submission, name)}
      />
      {foot}
    </div>
  );
}
