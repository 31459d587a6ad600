/** A folder kata's stages, which follow from its kinds of fault and its goals. Partial credit rests on their ids and their order. */
import { goalPrefix } from '../verdict/stages.ts';

/** `crashes` are for good. After one of the `restarts`, a node comes back with its disk. */
export const faultNames = [
  'reordering',
  'duplicates',
  'loss',
  'partitions',
  'clocks',
  'pauses',
  'crashes',
  'restarts',
] as const;
export type FaultName = (typeof faultNames)[number];

export interface FolderStage {
  id: string;
  title: string;
  /** The faults that it adds to those of the earlier stages. */
  brings: readonly FaultName[];
}

const ladder: readonly FolderStage[] = [
  { id: 'reordering', title: 'Slow and reordered messages', brings: ['reordering'] },
  { id: 'duplicates', title: 'Duplicated messages', brings: ['duplicates'] },
  { id: 'loss', title: 'Lost messages', brings: ['loss', 'partitions'] },
  { id: 'clocks', title: 'Wrong clocks', brings: ['clocks'] },
  { id: 'pauses', title: 'Paused nodes', brings: ['pauses'] },
  { id: 'crashes', title: 'Nodes that stay down', brings: ['crashes'] },
  { id: 'restarts', title: 'Restarts', brings: ['restarts'] },
];

/** The faults' stages. The first has none. */
export function stagesFor(faults: readonly string[]): FolderStage[] {
  const narrowed = ladder.map((stage) => {
    const brings = stage.brings.filter((name) => faults.includes(name));
    return { ...stage, title: brings[0] === 'partitions' ? 'Partitions' : stage.title, brings };
  });
  return [{ id: 'calm', title: 'No faults', brings: [] }, ...narrowed.filter(({ brings }) => brings.length > 0)];
}

/** A rule that is a stage of its own. */
export interface GoalStage {
  id: string;
  title: string;
  rule: string;
}

type Rules = Readonly<Record<string, { goal?: string | undefined }>>;

export const goalStages = (rules: Rules): GoalStage[] =>
  Object.entries(rules).flatMap(([rule, { goal }]) =>
    goal === undefined ? [] : { id: goalPrefix + rule, title: goal, rule },
  );

/** The goals come last. Each needs all the faults' stages, but no other goal. */
export const allStages = ({
  faults,
  rules,
}: {
  faults: readonly string[];
  rules: Rules;
}): { id: string; title: string }[] =>
  [...stagesFor(faults), ...goalStages(rules)].map(({ id, title }) => ({ id, title }));

/** The ids of the rules that are goals. Breaking one costs no other stage, so it excuses nothing else that went wrong. */
export const goalRules = ({ rules }: { rules: Record<string, { goal?: string | undefined }> }): string[] =>
  Object.keys(rules).filter((id) => rules[id]!.goal !== undefined);
