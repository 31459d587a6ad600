'use client';
/** The checklist for submitting, and the fifteen concepts with the answers that cite them. */
import type { Ref } from 'react';
import type { Finding } from '#content/katas/outage-postmortem/findings.ts';
import { Pane } from '#ui/desk/desk.tsx';
import { CheckList } from '#ui/prose/check-list.tsx';
import { ConceptList } from '#ui/prose/concept-list.tsx';

interface ChecksPaneProps {
  bodyRef: Ref<HTMLDivElement>;
  findings: readonly Finding[];
  answers: readonly string[];
  onCite: ((number: number) => void) | null;
  /** Announces the last action to screen readers. */
  said: string;
}

export function ChecksPane({ bodyRef, findings, answers, onCite, said }: ChecksPaneProps) {
  return (
    <Pane name="checks" label="Checks">
      <div className="pane-head">
        <h2 className="grow">Before you submit</h2>
      </div>
      <div className="pane-body" ref={bodyRef} tabIndex={0} role="region" aria-label="Checklist and concepts">
        <CheckList findings={findings} />
        <h3 className="quiet-h flex items-center">
          <span className="grow">Concepts</span>
          <span>
            to cite: name, select or type <kbd translate="no">@</kbd>
          </span>
        </h3>
        <ConceptList answers={answers} onCite={onCite} />
        <p className="sr-only" role="status">
          {said}
        </p>
      </div>
    </Pane>
  );
}
