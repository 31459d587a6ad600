'use client';
/** The checklist for submitting an analysis, and the fifteen concepts. */
import type { Ref } from 'react';
import type { Finding } from '#content/katas/outage-postmortem/findings.ts';
import { CheckList } from '../prose/check-list.tsx';
import { ConceptsFold } from '../prose/concept-list.tsx';
import { Pane } from './desk.tsx';

interface ChecksPaneProps {
  bodyRef: Ref<HTMLDivElement>;
  findings: readonly Finding[];
}

export function ChecksPane({ bodyRef, findings }: ChecksPaneProps) {
  return (
    <Pane name="checks" label="Checks">
      <div className="pane-head">
        <h2 className="grow">Before you submit</h2>
      </div>
      <div className="pane-body" ref={bodyRef} tabIndex={0} role="region" aria-label="Checklist and concepts">
        <CheckList findings={findings} />
        <ConceptsFold />
      </div>
    </Pane>
  );
}
