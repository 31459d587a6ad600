'use client';
/**
 * Presents a rule to a class: large text, and its counterexample step by step. The class gets a question before it sees
 * what broke.
 */
import { ChevronLeft, ChevronRight, Minus, Plus, SquareDashed } from 'lucide-react';
import { useMemo, useState, type CSSProperties } from 'react';
import { ofKata } from '#content/find-words.ts';
import type { RuleWords } from '#content/kata-files/material.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { Button } from '#ui/controls/button.tsx';
import { upToTheBreak } from '#ui/execution/story/trim.ts';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { icon } from '#ui/signs/icon.ts';
import { AuthorText } from '#ui/text/with-code.tsx';
import { BrokenBudget } from '#ui/verdict/budget/broken-budget.tsx';
import { framesOf } from './frames.ts';
import { StagePicture } from './stage-picture.tsx';
import { StageWords } from './stage-words.tsx';
import { useFullScreen } from './use-full-screen.ts';
import './stage.css';

interface StageProps {
  rule: RuleWords;
  kata: { slug: string; title: string };
  /** Null if no execution broke the rule. The stage then shows only the rule's text. */
  violation: Violation | null;
  /** The address to go to on exit. */
  back: string;
}

const zooms = [0.7, 0.85, 1, 1.2, 1.45, 1.75];

export function Stage({ rule, kata, violation, back }: StageProps) {
  const [step, setStep] = useState(0);
  const [zoom, setZoom] = useState(zooms.indexOf(1));
  const [blank, setBlank] = useState(false);
  const { leave, enter } = useFullScreen(back);
  const told = useMemo(
    () => (violation && !violation.budget ? upToTheBreak(ofKata(kata.slug, violation.counterexample)) : null),
    [kata.slug, violation],
  );
  const frames = useMemo(() => (told ? framesOf(told.trace) : []), [told]);
  const frame = frames[step];

  const go = (to: number) => () => (blank ? setBlank(false) : setStep(Math.max(0, Math.min(frames.length - 1, to))));
  const size = (to: number) => () => setZoom(Math.max(0, Math.min(zooms.length - 1, to)));
  const next = go(step + 1);
  const previous = go(step - 1);
  const larger = size(zoom + 1);
  const smaller = size(zoom - 1);
  const darken = () => setBlank(!blank);
  // Presenters' remote controls send PageUp, PageDown and a full stop.
  const remote = { PageDown: next, PageUp: previous, '.': darken };
  const steps = { ArrowRight: next, ArrowLeft: previous, Home: go(0), End: go(frames.length - 1) };
  useKeys({ ...remote, ...steps, b: darken, '+': larger, '=': larger, '-': smaller, f: enter, Escape: leave });

  return (
    <main id="main" tabIndex={-1} className="stage outline-none" style={{ '--zoom': zooms[zoom] } as CSSProperties}>
      <header className="stage-head">
        <p className="grow text-ink-3">
          <bdi>{kata.title}</bdi>
        </p>
        <Button look="ghost" onClick={leave}>
          Exit <kbd translate="no">Esc</kbd>
        </Button>
      </header>
      <div className={`stage-body ${violation ? '' : 'stage-body-words'}`}>
        <div className="stage-words" tabIndex={0} role="region" aria-label="What happens">
          <h1>
            <AuthorText>{rule.title}</AuthorText>
          </h1>
          <div aria-live="polite">
            {frame && told && violation ? (
              <StageWords frame={frame} told={told} message={violation.message} />
            ) : (
              <p className="stage-prose">
                <AuthorText>{rule.explanation}</AuthorText>
              </p>
            )}
          </div>
        </div>
        {frame && told && <StagePicture frame={frame} told={told} zoom={zooms[zoom]!} />}
        {violation?.budget && (
          <div className="stage-budget" tabIndex={0} role="region" aria-label="Costs">
            <BrokenBudget budget={violation.budget} />
          </div>
        )}
      </div>
      <footer className="stage-foot">
        {frame && (
          <>
            <Button aria-disabled={step === 0} onClick={previous}>
              <ChevronLeft {...icon} /> <span className="max-wide:sr-only">Back</span> <kbd translate="no">←</kbd>
            </Button>
            <p className="text-20 whitespace-nowrap">
              <b>{step + 1}</b> <span className="text-ink-2">of {frames.length}</span>
            </p>
          </>
        )}
        <span className="grow" />
        <Button look="ghost" size="square" aria-label="Smaller, −" onClick={smaller}>
          <Minus {...icon} />
        </Button>
        <Button look="ghost" size="square" aria-label="Larger, +" onClick={larger}>
          <Plus {...icon} />
        </Button>
        <Button look="ghost" className="max-wide:hidden" onClick={darken}>
          <SquareDashed {...icon} /> Blank <kbd translate="no">B</kbd>
        </Button>
        {frame && (
          <Button look="primary" aria-disabled={frame.kind === 'answer'} onClick={next}>
            {frame.kind === 'question' ? 'Show what broke' : 'Next'} <kbd translate="no">→</kbd>{' '}
            <ChevronRight {...icon} className="wide:hidden" />
          </Button>
        )}
      </footer>
      {blank && <button type="button" className="stage-blank" aria-label="Show the screen again" onClick={darken} />}
    </main>
  );
}
