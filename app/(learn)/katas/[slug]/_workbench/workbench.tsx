'use client';
/** The desk for coding katas: prompt, editor and verdict. Without an active attempt, the start page replaces it. */
import { useRef, useState, type ReactNode, type RefObject } from 'react';
import { flushSync } from 'react-dom';
import { AfterExam } from '#app/(learn)/_course/after-exam.tsx';
import { argumentEarns } from '#app/(learn)/_course/open-points.ts';
import { GradesBar } from '#app/(learn)/_course/grades-bar.tsx';
import { TurnPage } from '#app/(learn)/_course/turn-page.tsx';
import { WatchDue } from '#app/(learn)/_course/watch-due.tsx';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { hasGoals } from '#contract/verdict/stages.ts';
import { InstructorNotes } from '#ui/announcement/notes-on.tsx';
import { NoticeBar } from '#ui/announcement/notice-bar.tsx';
import { useInstructorNotes } from '#ui/announcement/use-instructor-notes.ts';
import { TabTitle } from '#ui/attempt/tab-title.tsx';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import type { PaneTab } from '#ui/controls/pane-switch.tsx';
import { AttemptBar } from '#ui/desk/attempt-bar.tsx';
import { Desk, useFront, type Front } from '#ui/desk/desk.tsx';
import { ExamSeat } from '#ui/exam/exam-seat.tsx';
import { InLesson } from '#ui/prompt/step-links.tsx';
import { outcomes, Status } from '#ui/signs/status.tsx';
import { PrintedText } from '#ui/text/printed-text.tsx';
import { InAttempt } from '#ui/verdict/step-through.tsx';
import { VerdictAnnouncer } from '#ui/verdict/verdict-announcer.tsx';
import { verdictSignOf } from '#ui/verdict/verdict-sign.ts';
import { AttemptDialogs } from './attempt-dialogs.tsx';
import { ActionBar, BarButtons } from './buttons.tsx';
import { EditorPane } from './editor/editor-pane.tsx';
import { argumentOf } from './editor/use-solution.ts';
import { ExamBar } from './exam/exam-bar.tsx';
import { ExamPass } from './exam/exam-pass.tsx';
import { ResultLine } from './jobs/result-line.tsx';
import { RunPanel } from './jobs/run-panel.tsx';
import { VerdictPane } from './jobs/verdict-pane.tsx';
import { DockItem } from './layout/dock-item.tsx';
import { Panes, useSidePane, type PaneName } from './layout/panes.tsx';
import type { WorkbenchProps } from './props/workbench-props.ts';
import { StartPage } from './start-page.tsx';
import { firstLanguage } from './start-panel.tsx';
import { TaskNote } from './task-note.tsx';
import { PromptPane } from './texts/prompt-pane.tsx';
import { useTexts } from './texts/use-texts.tsx';
import { useCommands, type Commands } from './use-commands.ts';
import { useEnding } from './use-ending.ts';
import { useHelp } from './use-help.tsx';
import { useWorkbench, type WorkbenchState } from './use-workbench.ts';
import { WorkbenchViewer } from './workbench-viewer.tsx';

/** Remounts for each attempt, so that no state carries over to the next. */
export function Workbench(props: WorkbenchProps) {
  const arrivals = useRef(0);
  useFreshPage();
  const { attempt, grades, shown } = props;
  return (
    <ExamSeat exam={attempt?.exam ? { attempt: attempt.id, trial: attempt.exam.isTrial } : null}>
      <AttemptDesk key={attempt?.id ?? 'none'} page={props} arrivals={arrivals} />
      <AfterExam grades={grades} hearsVerdict={!attempt && shown !== null && shown.state.kind !== 'done'} />
    </ExamSeat>
  );
}

function AttemptDesk({ page, arrivals }: { page: WorkbenchProps; arrivals: RefObject<number> }) {
  const { kata } = page;
  const front = useFront<PaneName>(opensOnStep(page) ? 'prompt' : 'code');
  const side = useSidePane(front.pane);
  const workbench = useWorkbench(page, arrivals);
  const commands = useCommands(kata.slug, workbench, front);
  const { active } = workbench;
  const ending = useEnding(kata, workbench);
  const buttons = { workbench, commands, ending };
  const argue = () => {
    // While a dialog is open, nothing behind it can take the focus.
    flushSync(ending.close);
    commands.showArgument();
  };
  const { viewed } = commands;
  const help = useHelp(page, workbench, commands);
  const notes = useInstructorNotes(workbench.jobs.submission.followed, workbench.controls.cohorts);
  const notices = <NoticeBar notices={workbench.controls.notices} />;
  const panes = (
    <InstructorNotes value={notes}>
      <WorkbenchPanes
        page={page}
        workbench={workbench}
        commands={commands}
        front={front}
        side={side}
        ask={help.button}
      />
    </InstructorNotes>
  );
  return (
    <InAttempt value={commands.executions}>
      {active && viewed && (
        <WorkbenchViewer
          viewed={viewed}
          steerable={kata.steerable === true}
          active={active}
          asks={page.canAsk}
          isUnwritten={viewed.kind === 'verdict' ? viewed.isUnwritten : workbench.lesson.isUnderWay}
          foot={notices}
          onBack={commands.backToCode}
        />
      )}
      {active ? (
        <div className="app" inert={viewed !== null}>
          <Desk
            head={
              <>
                <AttemptBar
                  title={kata.title}
                  href={workbench.aboutHref}
                  active={active}
                  buttons={<BarButtons {...buttons} />}
                />
                {active.attempt.exam ? (
                  <ExamBar
                    grade={page.grades[0]}
                    trial={page.trial}
                    hasGoals={hasGoals(page.kata)}
                    timeUp={workbench.timeUp}
                  />
                ) : (
                  <GradesBar page={page} attempt={active.attempt} afterPass={workbench.passed} />
                )}
              </>
            }
            tabs={tabsOf(workbench)}
            front={front}
            side={{ panes: ['prompt', 'verdict'], current: side }}
            className="flex flex-col"
            foot={
              <>
                {!active.attempt.exam && help.unread}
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
      {active && (
        <TabTitle attempt={active.attempt} clock={active.clock} followed={workbench.jobs.submission.followed} />
      )}
      <VerdictAnnouncer followed={workbench.jobs.submission.followed} />
      {page.conditions.turn && <TurnPage {...page.conditions.turn} save={active?.draft.flush} />}
      <WatchDue mark={page.dueMark} heard={workbench.controls.dueMark} save={active?.draft.flush} />
      {help.dialog}
      <AttemptDialogs
        argumentEarns={page.grades.some((grade) => argumentEarns(grade, page.attempt?.mode))}
        kata={kata}
        workbench={workbench}
        ending={ending}
        onArgue={argue}
      />
    </InAttempt>
  );
}

/** A small window shows one pane, and a beginner must read the first step before there is anything to write. */
const opensOnStep = ({ attempt, submissions, texts }: WorkbenchProps): boolean =>
  !attempt?.draft && submissions.length === 0 && Boolean(Object.values(texts)[0]?.rendered?.steps.length);

function tabsOf({ jobs }: WorkbenchState): PaneTab<PaneName>[] {
  const state = jobs.submission.followed?.state;
  const sign = state && (state.kind === 'done' ? verdictSignOf(state) : outcomes[state.kind]);
  return [
    { name: 'prompt', label: 'Task' },
    { name: 'code', label: 'Code' },
    {
      name: 'verdict',
      label: 'Verdict',
      badge: sign && (
        <Status tone={sign.tone} glyph={sign.glyph} small wordHidden>
          {sign.word}
        </Status>
      ),
    },
  ];
}

interface WorkbenchPanesProps {
  page: WorkbenchProps;
  workbench: WorkbenchState;
  commands: Commands;
  front: Front<PaneName>;
  side: PaneName;
  ask: ReactNode;
}

function WorkbenchPanes({ page, workbench, commands, front, side, ask }: WorkbenchPanesProps) {
  const { kata, attempts, onward } = page;
  const { solution, controls, jobs, row } = workbench;
  const exam = page.attempt?.exam;
  const [dock, setDock] = useState(page.layout.dock);
  const [chosen, choose] = useState<Language | null>(null);
  const { texts, contract, unreachable } = useTexts(
    workbench.texts,
    workbench.active ? solution.language : (chosen ?? firstLanguage(page)),
  );
  const prompt = (
    <PromptPane
      shown={texts}
      lesson={workbench.lesson}
      contract={contract}
      taskNote={<TaskNote kata={kata} workbench={workbench} />}
      note={workbench.hintNotes}
      kata={kata}
      solutions={page.solutionsOpen && controls.attempt?.mode === 'practice'}
      inExam={Boolean(exam)}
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
        argumentIsForfeit={page.argumentIsForfeit ?? false}
        menuItem={<DockItem dock={dock} onDock={setDock} />}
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
      run={
        <RunPanel
          run={jobs.runJob}
          replay={jobs.replayJob}
          openers={commands.runOpeners}
          inLesson={workbench.lesson.isUnderWay}
          linksOf={commands.linksOf}
          onAgain={commands.run}
        />
      }
      result={
        exam ? (
          row?.passed?.inTime && (
            <ExamPass isTrial={exam.isTrial} grade={page.grades[0]} lacksArgument={!workbench.finished} />
          )
        ) : (
          <ResultLine
            row={row}
            kata={kata}
            attempts={attempts}
            onward={onward}
            prose={solution.prose}
            below={jobs.submission.followed}
          />
        )
      }
      ask={ask}
      inExam={Boolean(exam)}
      submissions={jobs.submissions}
      schedules={kata.inFolder ? undefined : kata.schedules}
      linksOf={commands.linksOf}
      onSubmitAgain={commands.submit}
      bodyRef={commands.verdictBody}
    />
  );
  if (!workbench.active)
    return <StartPage page={page} workbench={workbench} texts={texts} verdict={verdict} onLanguage={choose} />;
  return (
    <InLesson value={texts?.steps.length ? workbench.lesson : null}>
      <Panes
        layout={page.layout}
        front={front.pane}
        dock={dock}
        side={side}
        prompt={prompt}
        code={code}
        verdict={verdict}
      />
    </InLesson>
  );
}

/** A language that is no longer on offer stays in the menu for a learner who has code in it. */
export function languageChoice(
  { kata, conditions, work }: Pick<WorkbenchProps, 'kata' | 'conditions' | 'work'>,
  chosen: Language,
): { languages: Language[]; warning: string | undefined } {
  const { offered, warnings } = conditions;
  return {
    languages: kata.languages.filter((one) => offered.includes(one) || one === chosen || one in work.sources),
    warning: offered.includes(chosen)
      ? warnings[chosen]
      : `${languageTraits[chosen].name} isn’t available on this site right now. Your code is kept, but can’t be judged until it’s back.`,
  };
}
