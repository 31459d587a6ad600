/** How far a program has come: its kata's stages, and what the last edit changed. */
import { Check, CircleDashed, CircleDot, type LucideIcon } from 'lucide-react';
import { type Change, changeWords } from '#contract/verdict/change.ts';
import { sharesSentence, shownStages, stageLabel, stageWords } from '#contract/verdict/shown-outcome.ts';
import type { StageResult } from '#contract/verdict/verdict.ts';
import { DiamondX } from '../signs/diamond-x.ts';
import { smallIcon } from '../signs/icon.ts';
import { toneClass } from '../signs/status.tsx';
import { AuthorText } from '../text/with-code.tsx';

const glyphs: Record<StageResult['outcome'], LucideIcon> = {
  held: Check,
  broken: DiamondX,
  started: CircleDot,
  'not-reached': CircleDashed,
  'not-started': CircleDashed,
};

type Outcome = StageResult['outcome'];

export function Meter({ outcomes }: { outcomes: readonly Outcome[] }) {
  return (
    <div className="stage-meter" aria-hidden="true">
      {outcomes.map((outcome, index) => (
        <i key={index} data-stage={outcome} />
      ))}
    </div>
  );
}

/** The outcomes of `count` steps, of which the one at index `passed` is the `current` one. */
export const stepOutcomes = (count: number, passed: number, current: Outcome): Outcome[] =>
  Array.from({ length: count }, (_, index) => (index < passed ? 'held' : index === passed ? current : 'not-reached'));

export function StageRow({ stages }: { stages: readonly StageResult[] }) {
  // A single stage would only repeat the heading.
  if (stages.length < 2) return null;
  const shown = shownStages(stages);
  const shares = sharesSentence(stages);
  return (
    <>
      <Meter outcomes={shown.map(({ outcome }) => outcome)} />
      <ol className="stage-row" aria-label="Stages">
        {shown.map((stage) => {
          const { id, outcome } = stage;
          const Glyph = glyphs[outcome];
          return (
            <li key={id} data-stage={outcome}>
              <Glyph {...smallIcon} />
              <span>
                <AuthorText>{stageLabel(stage)}</AuthorText>
              </span>{' '}
              <span className="sr-only">{stageWords[outcome]}</span>
            </li>
          );
        })}
      </ol>
      {shares && <p className="mt-2 text-13 text-ink-2">{shares}</p>}
    </>
  );
}

export function Changes({ changes = [] }: { changes: readonly Change[] | undefined }) {
  if (changes.length === 0) return null;
  return (
    <ul className="mt-2 text-13 text-ink-2" aria-label="Since the last verdict">
      {changes.map(({ kind, what }) => {
        const { label, isGood } = changeWords[kind];
        return (
          <li key={kind}>
            <b className={`font-medium ${toneClass[isGood ? 'held' : 'broken']}`}>{label}:</b>{' '}
            <AuthorText>{what}</AuthorText>
          </li>
        );
      })}
    </ul>
  );
}
