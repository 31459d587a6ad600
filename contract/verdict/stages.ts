/** How to read the stages of a verdict or a run. It imports nothing, because the judge's script includes it. */

/**
 * A `failed` verdict always has a violation. If it is merely unfinished, that is a stand-in with this id, which is no
 * rule's.
 */
export const notStartedId = 'not-started';

/** A goal's stage has its rule's id after this. No other stage's id begins so. */
export const goalPrefix = 'goal-';

/** A goal needs all stages that are none, but no other goal. */
export const isGoal = (stage: string): boolean => stage.startsWith(goalPrefix);

export const hasGoals = (kata: { stages?: readonly string[] }): boolean => kata.stages?.some(isGoal) ?? false;

/** Whether nothing is wrong but stages that are not started. Such a result is no pass, but no error either. */
export const isUnfinished = (result: { kind: string; unfinished?: true | undefined }): boolean =>
  result.unfinished === true;

/** A stage that does not say so earns its share if it held. The stages before it must earn theirs too, except goals. */
export const earnsShare = ({ outcome, earns }: { outcome: string; earns?: boolean | undefined }): boolean =>
  earns ?? outcome === 'held';

/** "`simulate` and `verify` are not started." Empty if all are started. */
export function notStartedSentence(stages: readonly { title: string; outcome: string }[]): string {
  const titles = stages.filter(({ outcome }) => outcome === 'not-started').map(({ title }) => title);
  const last = titles.pop();
  if (last === undefined) return '';
  const sentence =
    titles.length === 0 ? `${last} is not started.` : `${titles.join(', ')} and ${last} are not started.`;
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}
