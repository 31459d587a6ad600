/** What pages call a result. An unfinished one keeps its kind for programs, but people never see it as an error. */
import { setApart } from '../text/direction.ts';
import { earnsShare, isGoal, isUnfinished } from './stages.ts';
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

/** Whether the judge came as far as the goals, of which there may be none. */
const reachesGoals = (stages: readonly StageResult[]): boolean =>
  stages.every(({ id, outcome }) => isGoal(id) || outcome === 'held');

/**
 * Explains the shares if only goals are missing, or if more stages earn one than pass. Null otherwise. A verdict does not
 * know its assignment.
 */
export function sharesSentence(stages: readonly StageResult[]): string | null {
  const earning = stages.filter(earnsShare);
  const counts = `Where partial credit applies, it counts ${earning.length} of ${stages.length} stages`;
  if (reachesGoals(stages))
    return earning.length < stages.length ? `${counts}. Each goal earns its own share, in any order.` : null;
  if (earning.every(({ outcome }) => outcome === 'held')) return null;
  const lastFault = stages.findLast(({ id }) => !isGoal(id))!;
  return (
    `${counts}, up to “${earning.at(-1)!.title}”. ` +
    'A stage earns its share if the code mostly works under its faults, even with a counterexample. ' +
    (lastFault === stages.at(-1)
      ? 'The last needs a pass.'
      : `“${lastFault.title}” must pass, and only then do the goals count.`)
  );
}

/** Only the first broken stage shows as broken, and the later ones are still to come. Goals stand side by side. */
export function shownStages(stages: readonly StageResult[]): readonly StageResult[] {
  if (reachesGoals(stages)) return stages;
  const first = stages.find(({ outcome }) => outcome === 'broken');
  return stages.map((stage) =>
    stage.outcome === 'broken' && stage !== first ? { ...stage, outcome: 'not-reached' } : stage,
  );
}

/** In a list of stages, where the others are named after faults. */
export const stageLabel = ({ id, title }: StageResult): string => (isGoal(id) ? `Goal: ${setApart(title)}` : title);

export const stageWords: Record<StageResult['outcome'], string> = {
  held: 'passed',
  broken: 'broken',
  started: 'started',
  'not-reached': 'to come',
  'not-started': 'not started',
};
