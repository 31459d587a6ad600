'use client';
/** The prompt, the contract and the hints, which open one by one. */
import { useState, type ReactNode, type Ref } from 'react';
import { HiddenPrompt } from '../../../_ui/attempt/hidden-prompt.tsx';
import type { HintNotes } from '../../../_ui/attempt/use-hint-notes.ts';
import { Hints } from '../../../_ui/attempt/hints.tsx';
import { Tabs } from '../../../_ui/desk/tabs.tsx';
import { Link } from '../../../_ui/link.tsx';

interface PromptPaneProps {
  /** Null while they are hidden, in which case the server doesn't send them. */
  shown: { prompt: ReactNode; contract: ReactNode; hints: readonly ReactNode[] } | null;
  contentChanged: boolean;
  /** Records opened hints. Null if no attempt is open. */
  note: HintNotes | null;
  source: string;
  limitMinutes: number;
  bodyRef: Ref<HTMLDivElement>;
}

export function PromptPane({ shown, contentChanged, note, source, limitMinutes, bodyRef }: PromptPaneProps) {
  const [selected, select] = useState<'prompt' | 'contract' | 'hints'>('prompt');
  const foot = (
    <p className="pane-foot">
      <span className="grow truncate">{source}</span>
      <span className="whitespace-nowrap">{limitMinutes} min when timed</span>
      {/* Opens in a new tab, so the attempt stays in view. Hidden during an attempt from memory. */}
      {shown !== null && (
        <Link href="/concepts" target="_blank">
          Glossary
        </Link>
      )}
    </p>
  );
  if (shown === null)
    return (
      <section className="pane h-full" aria-label="Prompt">
        <div className="pane-head">
          <h2>Prompt</h2>
        </div>
        <div className="pane-body" ref={bodyRef} tabIndex={0} role="region" aria-label="About from-memory attempts">
          <HiddenPrompt />
        </div>
        {foot}
      </section>
    );
  const prompt = (
    <>
      {contentChanged && (
        <p className="note note-ochre mb-4">
          The prompt has changed since you started. Your attempt continues, but submissions are judged by the current
          rules.
        </p>
      )}
      <div className="prose prose-close">{shown.prompt}</div>
    </>
  );
  return (
    <section className="pane h-full" aria-label="Prompt">
      <Tabs
        label="About this kata"
        selected={selected}
        onSelect={select}
        bodyRef={bodyRef}
        tabs={[
          { name: 'prompt', label: 'Prompt', panel: prompt },
          { name: 'contract', label: 'Contract', panel: <div className="contract">{shown.contract}</div> },
          {
            name: 'hints',
            label: 'Hints',
            count: shown.hints.length,
            panel: <Hints hints={shown.hints} note={note} />,
          },
        ]}
        foot={foot}
      />
    </section>
  );
}
