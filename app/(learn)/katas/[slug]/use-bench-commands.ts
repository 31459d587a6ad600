'use client';
/** Run, submit, show the argument and jump to a line. Each command also brings the right pane to the front. */
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Front } from '../../../_ui/desk/desk.tsx';
import { useShortcuts } from '../../../_ui/desk/use-shortcuts.ts';
import { unsavedFor } from '../../../_ui/draft/draft-sync.ts';
import { compareLines } from '../../../_ui/editor/line-difference.ts';
import type { EditorTabs } from './editor-pane.tsx';
import type { LinksOf } from './job-view.tsx';
import type { PaneName } from './panes.tsx';
import type { BenchState } from './use-bench.ts';
import type { VerdictTab } from './verdict-pane.tsx';

export function useBenchCommands(kata: string, bench: BenchState, front: Front<PaneName>) {
  const { solution, jobs, active } = bench;
  const { language, draft, editor } = solution;
  const [tab, setTab] = useState<VerdictTab>('verdict');
  const [editorTab, setEditorTab] = useState<EditorTabs['shown']>('code');
  const argumentField = useRef<HTMLTextAreaElement>(null);
  const promptBody = useRef<HTMLDivElement>(null);
  const verdictBody = useRef<HTMLDivElement>(null);
  const canRun = active !== null && solution.ready && !jobs.isRunning;
  const canSubmit = active !== null && solution.ready && !jobs.isSubmitting;

  const work = () => ({
    kata,
    language,
    source: editor.current?.source(language) ?? '',
    attempt: active?.attempt.id,
    unsavedMs: draft.keeper ? unsavedFor(draft.keeper.current().sync, performance.now()) : 0,
  });
  const showResult = (name: VerdictTab) => {
    setTab(name);
    front.showNow('verdict');
    // In a small window that hides the editor, so the focus needs a new place.
    if (document.activeElement?.checkVisibility() === false) verdictBody.current?.focus();
  };
  const submit = () => {
    if (!canSubmit) return;
    // Submitted code also becomes a revision in the draft's history.
    void draft.keeper?.flush();
    jobs.submit(work());
    showResult('verdict');
  };
  const run = () => {
    if (!canRun) return;
    jobs.run(work());
    showResult('run');
  };
  const focusPane = (index: number) => {
    front.showNow((['prompt', 'code', 'verdict'] as const)[index]!);
    [promptBody, editor, verdictBody][index]?.current?.focus();
  };
  const showArgument = () => {
    flushSync(() => setEditorTab('argument'));
    front.showNow('code');
    argumentField.current?.focus();
  };
  const editorTabs: EditorTabs = { shown: editorTab, onShow: setEditorTab, argumentField };
  useShortcuts({ submit, run, focusPane });
  return {
    canRun,
    run,
    canSubmit,
    submit,
    tab,
    setTab,
    editorTabs,
    showArgument,
    promptBody,
    verdictBody,
    linksOf: linksInto(bench, front),
  };
}

export type BenchCommands = ReturnType<typeof useBenchCommands>;

/** Maps the lines of a job's source to the editor's current text. */
function linksInto({ solution, active }: BenchState, front: Front<PaneName>): LinksOf {
  return (subject) => {
    const difference = compareLines(subject.source, solution.sources[subject.language] ?? subject.source);
    return {
      edited: active ? difference.edited : 0,
      lineNow: (line) => (active ? difference.lineNow(line) : null),
      onReveal: (line, column) => {
        if (subject.language !== solution.language) solution.choose(subject.language);
        front.showNow('code');
        solution.editor.current?.reveal(line, column);
      },
    };
  };
}
