'use client';
/** The task, the contract and the hints, which open one by one. A verdict's links lead here. */
import { useRef, useState, type ReactNode, type Ref } from 'react';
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
  contract: ReactNode;
  /** Stands above the task. */
  taskNote: ReactNode;
  /** Records opened hints. Null if no attempt is open. */
  note: HintNotes | null;
  kata: Kata;
  /** Whether the hints end with a link to the solutions. */
  solutions: boolean;
  inExam: boolean;
  /** Brings this pane to the front of a small window before it returns. */
  onShow(): void;
  bodyRef: Ref<HTMLDivElement>;
}

export function PromptPane(props: PromptPaneProps) {
  const { shown, contract, taskNote, note, kata, solutions, inExam, onShow, bodyRef } = props;
  const [selected, select] = useState<'prompt' | 'contract' | 'hints'>('prompt');
  const hints = useRef<HintsHandle>(null);
  usePlaces(hints, (place) => {
    flushSync(() => select(place.kind === 'rule' ? 'prompt' : 'hints'));
    onShow();
  });
  const prompt =
    shown === null ? (
      <HiddenPrompt kata={kata} inExam={inExam} />
    ) : (
      <>
        {taskNote}
        <PromptView parts={shown.prompt} />
      </>
    );
  const offered = shown?.hints ?? [];
  const hintsTab = {
    name: 'hints',
    label: 'Hints',
    count: offered.length,
    panel: (
      <>
        <Hints ref={hints} hints={offered} note={note} />
        {solutions && (
          <p className="mt-4 border-t border-line pt-4 text-13 text-ink-2">
            Still stuck? <Link href={`/katas/${kata.slug}/passed#solutions`}>See the solutions</Link>
          </p>
        )}
      </>
    ),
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
          { name: 'contract', label: 'Contract', panel: <div className="contract">{contract}</div>, kept: true },
          ...(offered.length > 0 || (solutions && !kata.own) ? [hintsTab] : []),
        ]}
        foot={
          kata.source !== undefined && (
            <p className="pane-foot">
              <span className="truncate">Source: {kata.source}</span>
            </p>
          )
        }
      />
    </section>
  );
}
