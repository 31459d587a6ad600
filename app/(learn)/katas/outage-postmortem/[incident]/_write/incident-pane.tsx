'use client';
/** The incident, the task, the worked analysis and the hints. */
import { useState, type Ref } from 'react';
import { Hints } from '#ui/attempt/hints/hints.tsx';
import type { HintNotes } from '#ui/attempt/hints/use-hint-notes.ts';
import { Tabs } from '#ui/controls/tabs.tsx';
import { Pane } from '#ui/desk/desk.tsx';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { WorkedAnalysis } from '../../_worked/worked-analysis.tsx';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';

interface IncidentPaneProps {
  bodyRef: Ref<HTMLDivElement>;
  page: AnalysisDeskProps;
  /** Null if no attempt is open. */
  note: HintNotes | null;
  contentChanged: boolean;
}

export function IncidentPane({ bodyRef, page, note, contentChanged }: IncidentPaneProps) {
  const { incident, hints } = page;
  const [selected, select] = useState<'incident' | 'task' | 'example' | 'hints'>('incident');
  const facts = (
    <>
      <h2 className="prompt-title wrap-anywhere">{incident.title}</h2>
      {page.facts}
    </>
  );
  const task = (
    <>
      {contentChanged && (
        <p className="note note-ochre mb-4">The task has changed since you started. Your attempt isn’t affected.</p>
      )}
      <PromptView parts={page.prompt}>{page.sources}</PromptView>
    </>
  );
  return (
    <Pane name="incident" label="Incident">
      <Tabs
        label="About this analysis"
        selected={selected}
        onSelect={select}
        bodyRef={bodyRef}
        tabs={[
          { name: 'incident', label: 'Incident', panel: facts, kept: true },
          { name: 'task', label: 'Task', panel: task, kept: true },
          { name: 'example', label: 'Example', panel: <WorkedAnalysis /> },
          { name: 'hints', label: 'Hints', count: hints.length, panel: <Hints hints={hints} note={note} /> },
        ]}
      />
    </Pane>
  );
}
