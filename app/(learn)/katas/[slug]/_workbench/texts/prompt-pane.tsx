'use client';
/** The prompt, the contract and the hints, which open one by one. A verdict's links lead here. */
import { useRef, useState, type Ref } from 'react';
import { flushSync } from 'react-dom';
import type { Kata } from '#content/kata-definition/kata.ts';
import { HiddenPrompt } from '#ui/attempt/hidden-prompt.tsx';
import { Hints, type HintsHandle } from '#ui/attempt/hints/hints.tsx';
import type { HintNotes } from '#ui/attempt/hints/use-hint-notes.ts';
import { Link } from '#ui/controls/link.tsx';
import { Tabs } from '#ui/controls/tabs.tsx';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { usePlaces } from '#ui/prompt/use-places.ts';
import type { RenderedTexts } from '../props/workbench-props.ts';

interface PromptPaneProps {
  /** Null while they are hidden, in which case the server doesn't send them. */
  shown: RenderedTexts | null;
  contentChanged: boolean;
  /** Records opened hints. Null if no attempt is open. */
  note: HintNotes | null;
  kata: Kata;
  /** Whether to link to the solutions. */
  solutions: boolean;
  inExam: boolean;
  /** Brings this pane to the front of a small window before it returns. */
  onShow(): void;
  bodyRef: Ref<HTMLDivElement>;
}

export function PromptPane(props: PromptPaneProps) {
  const { shown, contentChanged, note, kata, solutions, inExam, onShow, bodyRef } = props;
  const [selected, select] = useState<'prompt' | 'contract' | 'hints'>('prompt');
  const hints = useRef<HintsHandle>(null);
  usePlaces(hints, (place) => {
    flushSync(() => select(place.kind === 'rule' ? 'prompt' : 'hints'));
    onShow();
  });
  const foot = (
    <p className="pane-foot">
      <span className="grow truncate">{kata.source}</span>
      {/* These open in a new tab, so the attempt stays in view. Hidden from memory and in an exam. */}
      {solutions && (
        <Link href={`/katas/${kata.slug}/passed`} target="_blank">
          Solutions
        </Link>
      )}
      {shown !== null && !inExam && (
        <Link href="/concepts" target="_blank">
          Concepts
        </Link>
      )}
    </p>
  );
  if (shown === null)
    return (
      <section className="pane h-full" aria-label="Task">
        <div className="pane-head">
          <h2>Task</h2>
        </div>
        <div className="pane-body" ref={bodyRef} tabIndex={0} role="region" aria-label="About from-memory attempts">
          <HiddenPrompt kata={kata} inExam={inExam} />
        </div>
        {foot}
      </section>
    );
  const prompt = (
    <>
      {contentChanged && (
        <p className="note note-ochre mb-4">
          The task has changed since you started. Your attempt continues, but submissions are judged by the current
          rules.
        </p>
      )}
      <PromptView parts={shown.prompt} />
    </>
  );
  const hintsTab = {
    name: 'hints',
    label: 'Hints',
    count: shown.hints.length,
    panel: <Hints ref={hints} hints={shown.hints} note={note} />,
  } as const;
  return (
    <section className="pane h-full" aria-label="Task">
      <Tabs
        label="About this kata"
        selected={selected}
        onSelect={select}
        bodyRef={bodyRef}
        tabs={[
          { name: 'prompt', label: 'Task', panel: prompt, kept: true },
          { name: 'contract', label: 'Contract', panel: <div className="contract">{shown.contract}</div>, kept: true },
          ...(shown.hints.length > 0 ? [hintsTab] : []),
        ]}
        foot={foot}
      />
    </section>
  );
}
