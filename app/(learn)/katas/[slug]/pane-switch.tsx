'use client';
/** Chooses the pane in front on a phone, and the pane beside the code on a tablet. CSS shows one switch or neither. */
import type { SubmissionState } from '../../../../contract/progress.ts';
import { OutcomeStatus } from '../../../_ui/status.tsx';
import type { Job } from '../../../_ui/verdict/job.ts';
import { useSidePane, type PaneName } from './panes.tsx';

interface PaneSwitchProps {
  front: PaneName;
  onFront(pane: PaneName): void;
  submission: Job<SubmissionState>;
  /** What the middle pane is called. */
  codeName: string;
}

export function PaneSwitch({ front, onFront, codeName, submission: { followed } }: PaneSwitchProps) {
  const side = useSidePane(front);
  const labels = { prompt: 'Prompt', code: codeName, verdict: 'Verdict' };
  const outcome = followed && (followed.state.kind === 'done' ? followed.state.verdict.kind : followed.state.kind);
  const tabs = (names: readonly PaneName[], current: PaneName) =>
    names.map((name) => (
      <button
        key={name}
        type="button"
        className="tab"
        aria-current={current === name ? 'true' : undefined}
        onClick={() => onFront(name)}
      >
        {labels[name]}
        {name === 'verdict' && outcome && <OutcomeStatus outcome={outcome} small wordHidden />}
      </button>
    ));
  return (
    <>
      <nav className="pane-switch pane-switch-front" aria-label="Panes">
        {tabs(['prompt', 'code', 'verdict'], front)}
      </nav>
      <nav className="pane-switch pane-switch-side" aria-label="Side pane">
        {tabs(['prompt', 'verdict'], side)}
      </nav>
    </>
  );
}
