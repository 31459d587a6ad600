'use client';
/** The execution's claim: what happened, the rule's source, and the sentences that cite its events. */
import { memo } from 'react';
import type { RuleWords } from '#content/kata-files/material.ts';
import { headlineFromTitle, titleFromId } from '#content/words/verdict-titles.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { Execution } from '#contract/verdict/execution.ts';
import { namedMistakeIn } from '#contract/verdict/named-mistakes.ts';
import { DiamondX } from '#ui/signs/diamond-x.ts';
import { icon } from '#ui/signs/icon.ts';
import { outcomes, runSigns, Status } from '#ui/signs/status.tsx';
import { AuthorText } from '../../text/with-code.tsx';
import { CitedSentence } from '../story/cited-sentence.tsx';
import { shownOf } from '../story/execution.ts';
import { withCause } from '../story/with-cause.ts';

/** The parts of a rule that the viewer shows. */
export type RuleShown = Pick<RuleWords, 'title'> & Partial<Pick<RuleWords, 'headline' | 'source'>>;

interface ClaimProps {
  execution: Execution;
  /** Null if the kata no longer has the rule, or nothing broke. */
  rule: RuleShown | null;
  onPick(event: number): void;
}

export const Claim = memo(function Claim({ execution, rule, onPick }: ClaimProps) {
  return (
    <section className="claim" aria-labelledby="claim">
      <div className="min-w-0">
        <h1 id="claim">{headOf(execution, rule)}</h1>
        {rule?.source && <p className="claim-rule">{rule.source.replace(/^the /, 'The ')}</p>}
      </div>
      <p className="explain" tabIndex={-1}>
        {sentenceOf(execution, onPick)}
      </p>
    </section>
  );
});

function headOf(execution: Execution, rule: RuleShown | null) {
  switch (execution.kind) {
    case 'violation': {
      const { invariant, bonus } = execution.violation;
      const { headline = rule?.headline } = namedMistakeIn(execution.violation) ?? execution.violation;
      return (
        <>
          <span className="status text-shu">
            <DiamondX {...icon} />
            <span>
              <AuthorText>{headline ?? headlineFromTitle(rule?.title ?? titleFromId(invariant))}</AuthorText>
            </span>
          </span>
          {bonus && <span className="tag">bonus</span>}
        </>
      );
    }
    case 'crash':
      return (
        <Status tone="broken" glyph={DiamondX}>
          {outcomes.crashed.word}
        </Status>
      );
    case 'sample':
      return execution.step ? `Step ${execution.step} at work` : 'A typical execution';
    case 'run':
      return (
        <Status {...runSigns[execution.summary.outcome]}>
          <AuthorText>{execution.summary.headline}</AuthorText>
        </Status>
      );
  }
}

function sentenceOf(execution: Execution, onPick: (event: number) => void) {
  switch (execution.kind) {
    case 'violation': {
      const { message, counterexample, cause } = execution.violation;
      const told = withCause(counterexample, cause);
      return (
        <>
          <CitedSentence message={message} told={told} onPick={onPick} />
          {cause && (
            <span className="mt-1 block">
              <b className="font-medium">Cause{cause.line && !cause.within && `, on line ${cause.line}`}:</b>{' '}
              <CitedSentence message={cause} told={told} onPick={onPick} />
            </span>
          )}
        </>
      );
    }
    case 'crash':
      return (
        <span className="font-mono text-13" translate="no">
          {visibleText(execution.error).split('\n', 1)[0]}
        </span>
      );
    case 'sample':
      return execution.step
        ? 'A short execution that shows what this step added.'
        : 'One of the executions that this submission passed.';
    case 'run':
      return <CitedSentence message={execution.summary.message} told={shownOf(execution)} onPick={onPick} />;
  }
}
