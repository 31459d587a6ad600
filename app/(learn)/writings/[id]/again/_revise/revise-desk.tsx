'use client';
/** The desk for a returned text: the feedback, the new version and, for an analysis, the checks. */
import { HowItStands } from '#app/(learn)/_written/how-it-stands.tsx';
import { OwnMarks } from '#app/(learn)/_written/own-marks.tsx';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import type { PaneTab } from '#ui/controls/pane-switch.tsx';
import { ChecksPane } from '#ui/desk/checks-pane.tsx';
import { Desk, Pane } from '#ui/desk/desk.tsx';
import { OfflineBar } from '#ui/desk/offline-bar.tsx';
import { ProseDiverged } from '#ui/prose/drafting/prose-diverged.tsx';
import { analysisShape, textShape } from '#ui/prose/drafting/prose-shape.ts';
import type { ReviseDeskProps } from './revise-desk-props.ts';
import { useRevision, type PaneName } from './use-revision.ts';
import { ResubmitButton, VersionPane } from './version-pane.tsx';

const tabs: readonly PaneTab<PaneName>[] = [
  { name: 'feedback', label: 'To improve' },
  { name: 'write', label: 'Text' },
];

export function ReviseDesk(props: ReviseDeskProps) {
  const { writing, name } = props;
  useFreshPage();
  const revision = useRevision(props);
  const { work, isAnalysis } = revision;
  const shape = isAnalysis ? analysisShape(revision.incident) : textShape('argument', 'Argument');
  return (
    <>
      <Desk
        head={<OfflineBar draft={work.draft} />}
        tabs={isAnalysis ? [...tabs, { name: 'checks', label: 'Checks' }] : tabs}
        front={revision.front}
        className={isAnalysis ? 'desk' : 'desk desk-said'}
        foot={
          <footer className="actionbar wide:hidden">
            <ResubmitButton revision={revision} />
          </footer>
        }
      >
        <FeedbackPane writing={writing} />
        <VersionPane name={name} writing={writing} revision={revision} />
        {isAnalysis && <ChecksPane bodyRef={revision.checks} findings={revision.findings} />}
      </Desk>
      <ProseDiverged draft={work.draft} what={writing.kind} shape={shape} />
    </>
  );
}

function FeedbackPane({ writing }: { writing: WritingDetail }) {
  return (
    <Pane name="feedback" label="To improve">
      <div className="pane-head">
        <h2>To improve</h2>
      </div>
      <div className="pane-body" tabIndex={0} role="region" aria-label="Status">
        <HowItStands writing={writing} bare />
        {writing.incident !== null && (
          <p className="mt-3 text-13">
            <a href={`/katas/${writing.kata}/${writing.incident}`} target="_blank">
              Read about the incident in a new tab
            </a>
          </p>
        )}
        <div className="mt-5">
          <OwnMarks writing={writing} marks={writing.marks} />
        </div>
      </div>
    </Pane>
  );
}
