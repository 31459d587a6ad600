/** How far a program has come: its kata's stages as a row of steps, and what the last edit changed. */
import { Check, CircleDashed, CircleDot, type LucideIcon } from 'lucide-react';
import { type Change, changeWords } from '#contract/verdict/change.ts';
import { shownStages, stageWords } from '#contract/verdict/shown-outcome.ts';
import type { StageResult } from '#contract/verdict/verdict.ts';
import { withCode } from '../execution/story/cited-sentence.tsx';
import { DiamondX } from '../signs/diamond-x.ts';
import { smallIcon } from '../signs/icon.ts';
import { toneClass } from '../signs/status.tsx';

const glyphs: Record<StageResult['outcome'], LucideIcon> = {
  held: Check,
  broken: DiamondX,
  started: CircleDot,
  'not-reached': CircleDashed,
  'not-started': CircleDashed,
};

export function StageRow({ stages }: { stages: readonly StageResult[] }) {
  // A single stage would only repeat the heading.
  if (stages.length < 2) return null;
  const shown = shownStages(stages);
  return (
    <>
      <div className="stage-meter" aria-hidden="true">
        {shown.map(({ id, outcome }) => (
          <i key={id} data-stage={outcome} />
        ))}
      </div>
      <ol className="stage-row" aria-label="Stages">
        {shown.map(({ id, title, outcome }) => {
          const Glyph = glyphs[outcome];
          return (
            <li key={id} data-stage={outcome}>
              <Glyph {...smallIcon} />
              <span>{withCode(title)}</span> <span className="sr-only">{stageWords[outcome]}</span>
            </li>
          );
        })}
      </ol>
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
            <b className={`font-medium ${toneClass[isGood ? 'held' : 'broken']}`}>{label}:</b> {withCode(what)}
          </li>
        );
      })}
    </ul>
  );
}
