'use client';
/** The desk for the fourth kata: the incident, the six answers and the checks. */
import { GradesBar } from '#app/(learn)/_course/grades-bar.tsx';
import { useRef, useState, type RefObject } from 'react';
import { NoticeBar } from '#ui/announcement/notice-bar.tsx';
import type { EndAs } from '#ui/attempt/end-dialog.tsx';
import { TabTitle } from '#ui/attempt/tab-title.tsx';
import { focusMain, useArrivalFocus, useEndFocus } from '#ui/browser/use-arrival-focus.ts';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import type { PaneTab } from '#ui/controls/pane-switch.tsx';
import { UnreadBar } from '#ui/conversation/unread-note.tsx';
import { AttemptBar } from '#ui/desk/attempt-bar.tsx';
import { ChecksPane } from '#ui/desk/checks-pane.tsx';
import { Desk } from '#ui/desk/desk.tsx';
import { holds, passedChecks } from '#ui/prose/analysis/live-findings.ts';
import { ProseDiverged } from '#ui/prose/drafting/prose-diverged.tsx';
import { analysisShape } from '#ui/prose/drafting/prose-shape.ts';
import { ActionBar, SubmitOrEnd } from './analysis-buttons.tsx';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';
import { EndAnalysis } from './end-analysis.tsx';
import { IncidentPane } from './incident-pane.tsx';
import { barWords, forfeitWarning, keyWarning, risksPoints } from './key-words.ts';
import { StartPage } from './start-page.tsx';
import { useAnalysisAttempt, type AnalysisState } from './use-analysis-attempt.ts';
import { useAnalysisCommands, type AnalysisCommands, type PaneName } from './use-analysis-commands.ts';
import { WritePane } from './write-pane.tsx';

/** Remounts for each attempt, so that no state carries over to the next. */
export function AnalysisDesk(props: AnalysisDeskProps) {
  const arrivals = useRef(0);
  useFreshPage();
  return <AttemptDesk key={props.attempt?.id ?? 'none'} page={props} arrivals={arrivals} />;
}

function AttemptDesk({ page, arrivals }: { page: AnalysisDeskProps; arrivals: RefObject<number> }) {
  const [asking, setAsking] = useState<EndAs | null>(null);
  const state = useAnalysisAttempt(page);
  const { work, controls, active, findings } = state;
  const commands = useAnalysisCommands(state, () => setAsking('handed-in'));
  useArrivalFocus(arrivals, work.ready || !active, () => (active ? commands.sheet.current?.focus() : focusMain()));
  useEndFocus(active !== null);
  useEndFocus(page.about);
  if (!active) return <StartPage page={page} state={state} />;
  const isOpen = controls.phase === 'open';
  const timed = active.attempt.mode !== 'practice';
  const showsKey = state.feedback.keyIsNew && !risksPoints(page);
  const button = isOpen && (
    <SubmitOrEnd
      ready={holds(findings)}
      timed={timed}
      onSubmit={commands.submit}
      onEnd={() => setAsking('abandoned')}
    />
  );
  const list = `/katas/${page.kata.slug}`;
  const href = timed ? list : `${list}/${page.incident.slug}?about`;
  return (
    <div className="app">
      <Desk
        head={
          <>
            <AttemptBar title={page.kata.title} href={href} active={active} buttons={button} />
            <GradesBar page={page} attempt={active.attempt} />
          </>
        }
        tabs={tabsOf(state)}
        front={commands.front}
        className="desk"
        foot={
          <>
            <UnreadBar unread={controls.unread} />
            <NoticeBar notices={controls.notices} />
            {isOpen && <ActionBar findings={findings}>{button}</ActionBar>}
          </>
        }
      >
        <AnalysisPanes page={page} state={state} commands={commands} />
      </Desk>
      <TabTitle attempt={active.attempt} clock={active.clock} />
      <ProseDiverged draft={work.draft} what="analysis" shape={analysisShape(page.incident.slug)} hasHistory />
      {state.feedback.dialog}
      {asking && isOpen && work.draft.sync.kind !== 'diverged' && (
        <EndAnalysis
          key={asking}
          as={asking}
          timed={timed}
          findings={findings}
          caution={
            forfeitWarning(page) ??
            (timed ? barWords(page) : showsKey && `Submitting shows the model answers. ${keyWarning(page)}`)
          }
          busy={controls.ending !== null}
          refusal={controls.refusal}
          onConfirm={() => void state.end(asking, () => setAsking(null))}
          onGiveUp={() => {
            controls.clearRefusal();
            setAsking('abandoned');
          }}
          onClose={() => {
            controls.clearRefusal();
            setAsking(null);
          }}
        />
      )}
    </div>
  );
}

function tabsOf({ findings }: AnalysisState): PaneTab<PaneName>[] {
  const passed = passedChecks(findings);
  return [
    { name: 'incident', label: 'Incident' },
    { name: 'write', label: 'Analysis' },
    { name: 'checks', label: 'Checks', badge: <span className="count">{passed}</span> },
  ];
}

interface AnalysisPanesProps {
  page: AnalysisDeskProps;
  state: AnalysisState;
  commands: AnalysisCommands;
}

function AnalysisPanes({ page, state, commands }: AnalysisPanesProps) {
  const { attempt, submitted } = page;
  const { work, controls, isWriting } = state;
  // The deadline ends an attempt and submits its draft together, so an end without a writing means nothing was
  // submitted.
  const drafts = attempt?.state.kind === 'ended' && submitted === null ? `/attempts/${attempt.id}` : null;
  return (
    <>
      <IncidentPane
        bodyRef={commands.bodies.incident}
        page={page}
        note={state.hintNotes}
        contentChanged={controls.attempt?.contentChanged ?? false}
      />
      <WritePane
        bodyRef={commands.bodies.write}
        sheetRef={commands.sheet}
        work={work}
        writing={isWriting}
        quotation={state.quotation}
        warning={forfeitWarning(page)}
        below={controls.phase === 'open' ? state.feedback.below : undefined}
        over={controls.phase === 'open' ? null : { expired: controls.phase === 'overtime', submitted, drafts }}
      />
      <ChecksPane bodyRef={commands.bodies.checks} findings={state.findings} />
    </>
  );
}
