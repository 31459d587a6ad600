/** What pages call a result. An unfinished one keeps its kind for programs, but people never see it as an error. */
import { earnsShare, isUnfinished } from './stages.ts';
import type { StageResult, Verdict } from './verdict.ts';

/** `right-so-far`: a stage held, and the others are not started. `not-started`: there was nothing to judge. */
type Unfinished = 'right-so-far' | 'not-started';
export type ShownOutcome = Verdict['kind'] | Unfinished;

export function shownOutcome<Kind extends string>(result: {
  kind: Kind;
  unfinished?: true | undefined;
  stages?: readonly StageResult[] | undefined;
}): Kind | Unfinished {
  if (!isUnfinished(result)) return result.kind;
  return result.stages?.some(({ outcome }) => outcome === 'held') ? 'right-so-far' : 'not-started';
}

interface Staged {
  kind: string | null;
  unfinished?: true | null | undefined;
  stages?: readonly StageResult[] | null | undefined;
}

export const stagesOf = ({ stages }: Staged): readonly StageResult[] => stages ?? [];

/** "2 of 5 stages passed", which people read in place of "Failed". Null for any other result, or if none holds. */
export function headwayOf(result: Staged): string | null {
  const stages = stagesOf(result);
  const held = stages.filter(({ outcome }) => outcome === 'held').length;
  if (result.kind !== 'failed' || result.unfinished || held === 0 || held === stages.length) return null;
  return `${held} of ${stages.length} stages passed`;
}

/** Explains why more stages earn a share than pass. Null if none does. A verdict does not know its assignment. */
export function sharesSentence(stages: readonly StageResult[]): string | null {
  const earning = stages.filter(earnsShare);
  if (earning.every(({ outcome }) => outcome === 'held')) return null;
  return (
    `Where partial credit applies, it counts ${earning.length} of ${stages.length} stages, up to “${earning.at(-1)!.title}”. ` +
    'A stage earns its share if the code mostly works under its faults, even with a counterexample. The last needs a pass.'
  );
}

/** Only the first broken stage shows as broken. The later ones are simply still to come. */
export function shownStages(stages: readonly StageResult[]): StageResult[] {
  const first = stages.find(({ outcome }) => outcome === 'broken');
  return stages.map((stage) =>
    stage.outcome === 'broken' && stage !== first ? { ...stage, outcome: 'not-reached' } : stage,
  );
}

export const stageWords: Record<StageResult['outcome'], string> = {
  held: 'passed',
  broken: 'broken',
  started: 'started',
  'not-reached': 'to come',
  'not-started': 'not started',
};
