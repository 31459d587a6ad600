/** How far a program has come: its kata's stages, in practice their steps, and what the last edit changed. */
import { Check, CircleDashed, CircleDot, type LucideIcon } from 'lucide-react';
import { type Change, changeWords } from '#contract/verdict/change.ts';
import type { Lesson } from '#contract/verdict/lesson.ts';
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

const currentOf = ({ turn }: Lesson): Outcome => (turn === 'tried' || turn === 'lost' ? 'broken' : 'started');

/** The current step's stage shares its outcome, and the later ones are still to come. */
function inLesson(stages: readonly StageResult[], lesson: Lesson): StageResult[] {
  const open = stages.find(({ outcome }) => outcome !== 'held');
  return stages.map((stage) =>
    stage.outcome === 'held' ? stage : { ...stage, outcome: stage === open ? currentOf(lesson) : 'not-reached' },
  );
}

export function StageRow({ stages, lesson }: { stages: readonly StageResult[]; lesson?: Lesson | undefined }) {
  // A single stage would only repeat the heading.
  if (stages.length < 2) return null;
  const shown = lesson ? inLesson(stages, lesson) : shownStages(stages);
  const outcomes = lesson
    ? stepOutcomes(lesson.titles.length, lesson.passed, currentOf(lesson))
    : shown.map(({ outcome }) => outcome);
  // A lesson is practice, which earns no points.
  const shares = lesson ? null : sharesSentence(stages);
  return (
    <>
      <Meter outcomes={outcomes} />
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
