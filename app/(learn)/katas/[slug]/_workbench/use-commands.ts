'use client';
/** Run, submit, step through, show the argument and jump to a line. Each brings its pane to the front. */
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { showsUnwritten } from '#contract/verdict/lesson.ts';
import type { Front } from '#ui/desk/desk.tsx';
import { unsavedFor } from '#ui/draft/draft-sync.ts';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { useCaughtKeys, useShortcuts } from '#ui/keyboard/use-shortcuts.ts';
import { compareLines } from '#ui/text/line-difference.ts';
import { type ExecutionCommands, firstToStepThrough } from '#ui/verdict/step-through.tsx';
import type { EditorTabs } from './editor/editor-pane.tsx';
import type { LinksOf } from './jobs/job-view.tsx';
import type { RunOpeners } from './jobs/run-panel.tsx';
import type { VerdictTab } from './jobs/verdict-pane.tsx';
import type { PaneName } from './layout/panes.tsx';
import { useViewing } from './use-viewing.ts';
import type { WorkbenchState } from './use-workbench.ts';

export function useCommands(kata: string, workbench: WorkbenchState, front: Front<PaneName>) {
  const { solution, jobs, active } = workbench;
  const { language, draft, editor } = solution;
  const [tab, setTab] = useState<VerdictTab>('verdict');
  const [editorTab, setEditorTab] = useState<EditorTabs['shown']>('code');
  const argumentField = useRef<HTMLTextAreaElement>(null);
  const promptBody = useRef<HTMLDivElement>(null);
  const verdictBody = useRef<HTMLDivElement>(null);
  const viewing = useViewing(() => {
    // After Take over, code that eats memory can end the tab, so the draft must be kept somewhere else.
    if (!draft.current().inBrowser) void draft.flush();
  });
  const viewed = active && viewing.viewed;
  const isAtCode = active !== null && solution.ready && viewed === null;
  const canRun = isAtCode && !workbench.examIsOver && !jobs.isRunning;
  const canSubmit = isAtCode && !workbench.examIsOver && !jobs.isSubmitting;

  const work = () => ({
    kata,
    language,
    source: editor?.source(language) ?? '',
    attempt: active?.attempt.id,
    unsavedMs: unsavedFor(draft.current().sync, performance.now()),
  });
  const showResult = (name: VerdictTab) => {
    setTab(name);
    front.showNow('verdict');
    // That hides a button in another tab, and in a small window the editor, so the focus needs a new place.
    const focused = document.activeElement;
    if (focused === document.body || focused?.checkVisibility() === false) verdictBody.current?.focus();
  };
  const submit = () => {
    if (!canSubmit) return;
    // Submitted code also becomes a revision in the draft's history.
    void draft.flush();
    jobs.submit(work());
    showResult('verdict');
  };
  const run = () => {
    if (!canRun) return;
    // A busy site spaces out automatic saves, and the attempt's end may need this version.
    if (workbench.underClock) void draft.flush();
    jobs.run(work());
    showResult('run');
  };
  const judged = judgedIn(jobs);
  const executions: ExecutionCommands | null = active && {
    view: (name, step) => judged && viewing.open({ kind: 'verdict', ...judged, name, step }),
    hasPage: !active.attempt.exam,
  };
  const runOpeners: RunOpeners = active
    ? { run: viewing.openerOf(jobs.runJob), replay: viewing.openerOf(jobs.replayJob) }
    : {};
  const stepThrough = () => {
    if (tab === 'run') return (runOpeners.replay ?? runOpeners.run)?.();
    const first = judged && firstToStepThrough(judged.verdict);
    if (first) executions?.view(first);
  };
  const focusPane = (index: number) => {
    viewing.close();
    front.showNow((['prompt', 'code', 'verdict'] as const)[index]!);
    [promptBody.current, editor, verdictBody.current][index]?.focus();
  };
  const showArgument = () => {
    flushSync(() => setEditorTab('argument'));
    front.showNow('code');
    argumentField.current?.focus();
  };
  const backToCode = () => {
    setEditorTab('code');
    focusPane(1);
  };
  const editorTabs: EditorTabs = { shown: editorTab, onShow: setEditorTab, argumentField };
  useShortcuts({ submit, run, focusPane });
  // On a Mac, Option V arrives as the sign that it types.
  useCaughtKeys({ 'Alt+v': stepThrough, '√': stepThrough });
  // While the viewer covers the workbench, V is the viewer's key.
  useKeys({ v: active && !viewed ? stepThrough : undefined });
  return {
    canRun,
    run,
    runOpeners,
    executions,
    viewed,
    backToCode,
    canSubmit,
    submit,
    tab,
    setTab,
    editorTabs,
    showArgument,
    promptBody,
    verdictBody,
    linksOf: linksInto(workbench, front),
  };
}

export type Commands = ReturnType<typeof useCommands>;

/** The verdict that the workbench shows, with its submission's id and code. */
function judgedIn({ submission: { followed } }: WorkbenchState['jobs']) {
  if (followed?.state.kind !== 'done') return null;
  const { verdict, lesson } = followed.state;
  return {
    submission: followed.subject.id,
    verdict,
    isUnwritten: showsUnwritten(verdict, lesson),
    code: followed.subject,
  };
}

/** Maps the lines of a job's source to the editor's current text. */
function linksInto({ solution, active }: WorkbenchState, front: Front<PaneName>): LinksOf {
  return (subject) => {
    const difference = compareLines(subject.source, solution.sources[subject.language] ?? '');
    return {
      edited: active ? difference.edited : 0,
      lineNow: (line) => (active ? difference.lineNow(line) : null),
      onReveal: (line, column) => {
        front.showNow('code');
        solution.reveal(subject.language, line, column);
      },
    };
  };
}
