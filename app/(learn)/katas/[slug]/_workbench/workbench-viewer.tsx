'use client';
/** The viewer over the workbench, with the attempt's clock. */
import { useEffect, useMemo, type ReactNode } from 'react';
import { useDiscussion } from '#app/(learn)/submissions/_conversation/use-discussion.ts';
import { useEventComments } from '#app/(learn)/submissions/_conversation/use-event-comments.tsx';
import { executionOf } from '#contract/verdict/execution.ts';
import { rulesOf } from '#contract/verdict/verdict.ts';
import { Timer } from '#ui/attempt/timer.tsx';
import { focusMain } from '#ui/browser/use-arrival-focus.ts';
import type { ActiveAttempt } from '#ui/desk/attempt-bar.tsx';
import { executionPath } from '#ui/execution/story/execution.ts';
import { Viewer, type ViewerProps } from '#ui/execution/viewer/viewer.tsx';
import type { Viewed } from './use-viewing.ts';

interface WorkbenchViewerProps {
  viewed: Viewed;
  steerable: boolean;
  active: ActiveAttempt;
  /** Whether the learner can ask for help. */
  asks: boolean;
  /** Whether the execution may show only that a step is unwritten. */
  isUnwritten: boolean;
  /** The attempt's notices, which would otherwise be covered. */
  foot: ReactNode;
  onBack(): void;
}

/** Render it before the workbench, so that the link to the main content finds the viewer's. */
export function WorkbenchViewer(props: WorkbenchViewerProps) {
  const { viewed, steerable, active, asks, isUnwritten, foot, onBack } = props;
  useEffect(focusMain, []);
  const timer = <Timer attempt={active.attempt} clock={active.clock} drafted={active.draft.sync.known.revision > 0} />;
  const frame = { steerable, crumbs: [], attempt: { timer, onBack }, code: viewed.code, isAuthor: true };
  return (
    <div className="viewer-cover" data-unwritten={isUnwritten || undefined}>
      {viewed.kind === 'verdict' ? (
        <VerdictViewer viewed={viewed} asks={asks} hasPage={!active.attempt.exam} {...frame} />
      ) : (
        <RunViewer viewed={viewed} {...frame} />
      )}
      {foot}
    </div>
  );
}

type Framed<Kind> = Pick<ViewerProps, 'steerable' | 'crumbs' | 'attempt' | 'code' | 'isAuthor'> & {
  viewed: Extract<Viewed, { kind: Kind }>;
};

function VerdictViewer({ viewed, asks, hasPage, ...frame }: Framed<'verdict'> & { asks: boolean; hasPage: boolean }) {
  const { submission, verdict, name, step } = viewed;
  const cameFor = step !== undefined;
  const comments = useEventComments(useDiscussion(submission, asks || cameFor ? 'load' : null), name, cameFor);
  const execution = useMemo(() => executionOf(verdict, name), [verdict, name]);
  if (execution === null) return null;
  const rule = execution.kind === 'violation' ? execution.violation.invariant : undefined;
  return (
    <Viewer
      execution={execution}
      kata={verdict.kata}
      part={verdict.part}
      suite={verdict.suite}
      rule={rulesOf(verdict)?.find(({ id }) => id === rule) ?? null}
      at={step ?? null}
      comments={comments}
      path={hasPage ? executionPath(submission, name) : null}
      {...frame}
    />
  );
}

function RunViewer({ viewed: { kata, execution, rule }, ...frame }: Framed<'run'>) {
  const at = execution.kind === 'run' && execution.summary.outcome !== 'harm' ? 0 : null;
  return <Viewer execution={execution} kata={kata} rule={rule} suite={null} at={at} path={null} {...frame} />;
}
