'use client';
/** The desk for coding katas: prompt, editor and verdict. Without an active attempt, the start page replaces it. */
import { useRef, useState, type ReactNode, type RefObject } from 'react';
import { flushSync } from 'react-dom';
import type { Language } from '#contract/language/languages.ts';
import { shownOutcome } from '#contract/verdict/shown-outcome.ts';
import { InstructorNotes } from '#ui/announcement/notes-on.tsx';
import { NoticeBar } from '#ui/announcement/notice-bar.tsx';
import { useInstructorNotes } from '#ui/announcement/use-instructor-notes.ts';
import { TabTitle } from '#ui/attempt/tab-title.tsx';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import { AttemptBar } from '#ui/desk/attempt-bar.tsx';
import { Desk, useFront, type Front } from '#ui/desk/desk.tsx';
import type { PaneTab } from '#ui/controls/pane-switch.tsx';
import { PrintedText } from '#ui/text/printed-text.tsx';
import { OutcomeStatus } from '#ui/signs/status.tsx';
import { InAttempt } from '#ui/verdict/step-through.tsx';
import { AttemptDialogs } from './attempt-dialogs.tsx';
import { ActionBar, BarButtons } from './buttons.tsx';
import { BenchViewer } from './workbench-viewer.tsx';
import { EditorPane } from './editor/editor-pane.tsx';
import { languageChoice } from './language-choice.ts';
import { Panes, useSidePane, type PaneName } from './layout/panes.tsx';
import { PromptPane } from './texts/prompt-pane.tsx';
import { ResultLine } from './jobs/result-line.tsx';
import { StartPage } from './start-page.tsx';
import { firstLanguage } from './start-panel.tsx';
import { useBenchCommands, type BenchCommands } from './use-commands.ts';
import { useBench, type BenchState } from './use-workbench.ts';
import { useEnding } from './use-ending.ts';
import { useHelp } from './use-help.tsx';
import { argumentOf } from './editor/use-solution.ts';
import { useTexts } from './texts/use-texts.tsx';
import { VerdictPane } from './jobs/verdict-pane.tsx';
import type { WorkbenchProps } from './props/workbench-props.ts';
import './workbench.css';

/** Remounts for each attempt, so that no state carries over to the next. */
export function Workbench(props: WorkbenchProps) {
  const arrivals = useRef(0);
  useFreshPage();
  return <Bench key={props.attempt?.id ?? 'none'} page={props} arrivals={arrivals} />;
}

function Bench({ page, arrivals }: { page: WorkbenchProps; arrivals: RefObject<number> }) {
  const { kata, extraMinutes } = page;
  const front = useFront<PaneName>('code');
  const side = useSidePane(front.pane);
  const bench = useBench(page, arrivals);
  const commands = useBenchCommands(kata.slug, bench, front);
  const { active } = bench;
  const ending = useEnding(kata, bench);
  const buttons = { bench, commands, ending };
  const argue = () => {
    // While a dialog is open, nothing behind it can take the focus.
    flushSync(ending.close);
    commands.showArgument();
  };
  const { viewed } = commands;
  const help = useHelp(page, bench, commands);
  const notes = useInstructorNotes(bench.jobs.submission.followed, bench.controls.cohorts);
  const notices = <NoticeBar notices={bench.controls.notices} />;
  const panes = (
    <InstructorNotes value={notes}>
      <BenchPanes page={page} bench={bench} commands={commands} front={front} side={side} ask={help.button} />
    </InstructorNotes>
  );
  return (
    <InAttempt value={commands.executions}>
      {active && viewed && (
        <BenchViewer viewed={viewed} active={active} asks={page.canAsk} foot={notices} onBack={commands.backToCode} />
      )}
      {active ? (
        <div className="app" inert={viewed !== null}>
          <Desk
            head={<AttemptBar title={kata.title} active={active} buttons={<BarButtons {...buttons} />} />}
            tabs={tabsOf(bench)}
            front={front}
            side={{ panes: ['prompt', 'verdict'], current: side }}
            className="flex flex-col"
            foot={
              <>
                {help.unread}
                {notices}
                <ActionBar {...buttons} />
              </>
            }
          >
            {panes}
          </Desk>
        </div>
      ) : (
        panes
      )}
      {active && <TabTitle attempt={active.attempt} clock={active.clock} followed={bench.jobs.submission.followed} />}
      {help.dialog}
      <AttemptDialogs kata={kata} extraMinutes={extraMinutes} bench={bench} ending={ending} onArgue={argue} />
    </InAttempt>
  );
}

function tabsOf({ jobs }: BenchState): PaneTab<PaneName>[] {
  const state = jobs.submission.followed?.state;
  const outcome = state?.kind === 'done' ? shownOutcome(state.verdict) : state?.kind;
  return [
    { name: 'prompt', label: 'Prompt' },
    { name: 'code', label: 'Code' },
    { name: 'verdict', label: 'Verdict', badge: outcome && <OutcomeStatus outcome={outcome} small wordHidden /> },
  ];
}

interface BenchPanesProps {
  page: WorkbenchProps;
  bench: BenchState;
  commands: BenchCommands;
  front: Front<PaneName>;
  side: PaneName;
  ask: ReactNode;
}

function BenchPanes({ page, bench, commands, front, side, ask }: BenchPanesProps) {
  const { kata, attempts, onward } = page;
  const { solution, controls, jobs, row } = bench;
  const [dock, setDock] = useState(page.layout.dock);
  const [chosen, choose] = useState<Language | null>(null);
  const { texts, unreachable } = useTexts(
    bench.texts,
    bench.active ? solution.language : (chosen ?? firstLanguage(page)),
  );
  const prompt = (
    <PromptPane
      shown={texts}
      contentChanged={controls.attempt?.contentChanged ?? false}
      note={bench.hintNotes}
      kata={kata}
      solutions={page.teaches && controls.attempt?.mode === 'practice'}
      onShow={() => front.showNow('prompt')}
      bodyRef={commands.promptBody}
    />
  );
  const code = (
    <>
      <EditorPane
        solution={solution}
        kata={kata}
        {...languageChoice(page, solution.language)}
        unreachable={unreachable}
        tabs={commands.editorTabs}
        covered={commands.viewed !== null}
      />
      <PrintedText title="Your code" text={solution.source ?? ''} />
      <PrintedText title="Your argument" text={argumentOf(solution.prose)} />
    </>
  );
  const verdict = (
    <VerdictPane
      tab={commands.tab}
      onTab={commands.setTab}
      submission={jobs.submission}
      run={jobs.runJob}
      result={
        <ResultLine {...{ row, kata, attempts, onward }} prose={solution.prose} below={jobs.submission.followed} />
      }
      ask={ask}
      submissions={jobs.submissions}
      schedules={kata.schedules}
      linksOf={commands.linksOf}
      onSubmitAgain={commands.submit}
      onRunAgain={commands.runAgain}
      dock={dock}
      onDock={setDock}
      bodyRef={commands.verdictBody}
    />
  );
  if (!bench.active) return <StartPage {...{ page, bench, texts, verdict }} onLanguage={choose} />;
  return <Panes layout={page.layout} front={front.pane} {...{ dock, side, prompt, code, verdict }} />;
}
