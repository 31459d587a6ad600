/** The entries under Recent: each text, and each attempt once, however many submissions it had. Pure. */
import { attemptsOf, isGivenUp } from '#content/standing/evidence.ts';
import type { WorkItem, SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { reasonWords } from '#ui/standing/counting-words.ts';

export interface RecentAttempt {
  kind: 'attempt';
  latest: SubmissionItem;
  submissions: number;
  /** The latest submission did not pass, but an earlier one did. */
  passedEarlier: boolean;
}

const entriesMax = 6;

/** `work`: newest first, like the result. */
export function recentEntries(work: readonly WorkItem[]): (RecentAttempt | WritingItem)[] {
  const groups = Map.groupBy(work, (item) => (item.kind === 'submission' ? item.attempt.id : item.id));
  return [...groups.values()].slice(0, entriesMax).map((group) => {
    const latest = group[0]!;
    if (latest.kind !== 'submission') return latest;
    return {
      kind: 'attempt',
      latest,
      submissions: group.length,
      passedEarlier: !isPass(latest) && !isGivenUp(latest.attempt) && group.some(isPass),
    };
  });
}

/** "given up, not counted"; null if the pass counts. */
export const whyNotCounted = (pass: SubmissionItem): string | null => reasonWords(attemptsOf([pass], pass.kata)[0]!);

const isPass = (item: WorkItem): boolean => item.kind === 'submission' && item.outcome === 'passed';
