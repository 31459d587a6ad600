import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { BrokenRule } from '#grader/kit/scenario/scenario.ts';
import { type Harm, harmHeadlines, harmTold } from '../../world/harms.ts';
import { named, when } from '../../world/turn.ts';
import type { Books } from './books.ts';
import { commitNeedsMajority, commitOwnTerm, followerCommitsMatched } from './commits.ts';
import * as disks from './disks.ts';
import * as followers from './followers.ts';
import { leaderOnlyAppends } from './leaders.ts';
import * as terms from './terms.ts';

export const leaderHasCommitted = defineRule<Books>({
  id: 'leader-has-committed',
  title: 'Every new leader has every committed entry',
  headline: harmHeadlines['lost-entry'],
  explanation: 'A client that hears “committed” relies on it. A leader without that entry erases it from every log.',
  source: 'Raft, Figure 3 and §5.4',
  harm: true,
  reached: ({ turns, commits: [first] }) =>
    first !== undefined && turns.slice(first.turn.event).some(({ call }) => call?.method === 'lead'),
  check: (books) => told(books, 'lost-entry'),
});

export const oneCommandPerIndex = defineRule<Books>({
  id: 'one-command-per-index',
  title: 'All nodes commit the same entry at each index',
  headline: harmHeadlines['two-commands'],
  explanation:
    'Each node carries out its committed commands in order. After one difference, the copies disagree for good.',
  source: 'Raft, Figure 3 and §5.4.3',
  harm: true,
  reached: followerCommitsMatched.reached,
  check: (books) => told(books, 'two-commands'),
});

function told(books: Books, kind: Harm['kind']): Finding | null {
  if (books.harm?.kind !== kind) return null;
  const isFigureEight = wrongCommitBehind(books, books.harm)?.rule === commitOwnTerm.id;
  const { entry, index, lost } = books.harm;
  const found = harmTold(books.harm, when);
  if (kind === 'two-commands' && entry.command === lost.after.log[index - 1]?.command)
    found.headline = 'Two terms’ entries committed at one index';
  return isFigureEight ? { ...(figureEight(books, books.harm) ?? found), stage: 'earlier-terms' } : found;
}

/** The whole story, if the execution shows where both entries came from. */
function figureEight({ turns }: Books, { kind, entry, index, committed, lost }: Harm): Finding | undefined {
  const rival = lost.after.log[index - 1];
  const proposals = turns.filter(({ call, after }) => call?.method === 'propose' && after.log.length === index);
  const first = proposals.find(({ after }) => after.currentTerm === entry.term);
  const second = proposals.find(({ after }) => after.currentTerm === rival?.term);
  if (kind !== 'lost-entry' || !first || !second || second.after.currentTerm < entry.term) return undefined;
  return finding`Node ${first.id} appended ${named(entry)} as entry ${index} ${when(first)}. Node ${second.id} put ${named(rival)} at the same index ${when(second)}. Node ${committed.id} found the first of them on a majority, and committed it ${when(committed)}. Yet node ${lost.id} won term ${lost.after.currentTerm} ${when(lost)}, because its log ended in a higher term. It can now overwrite the committed entry.`;
}

const committing = [commitNeedsMajority, followerCommitsMatched, commitOwnTerm];

function wrongCommitBehind(books: Books, { committed, lost }: Harm): BrokenRule | undefined {
  const commits = books.commits.filter(({ turn }) => turn === committed || turn === lost);
  for (const rule of committing) {
    const found = rule.check({ ...books, commits });
    if (found) return { rule: rule.id, finding: found };
  }
  return undefined;
}

/** The ways to spoil a commit that was right by all that the leader knew. */
const spoiling = [
  ...Object.values(terms),
  leaderOnlyAppends,
  followers.previousEntryChecked,
  followers.replyNamesMatch,
  followers.truncateOnlyAtConflict,
  followers.conflictDropsTail,
  followers.entriesStored,
  ...Object.values(disks),
];

/** Only a harm has a cause: one of its two commits, or else the only broken rule that could have led to it. */
export function causeOf(books: Books, rule: string, findings: ReadonlyMap<string, Finding>): BrokenRule | null {
  if (!books.harm || (rule !== leaderHasCommitted.id && rule !== oneCommandPerIndex.id)) return null;
  const suspects = spoiling
    .filter(({ id }) => findings.has(id))
    .map(({ id }) => ({ rule: id, finding: findings.get(id)! }));
  // Another wrong commit may have led to one of the two.
  const isCertain = suspects.length === 1 && !committing.some(({ id }) => findings.has(id));
  const cause = wrongCommitBehind(books, books.harm) ?? (isCertain ? suspects[0] : undefined);
  if (!cause) return null;
  return { ...cause, finding: { ...cause.finding, atFault: books.turns[Math.max(...cause.finding.causes)]!.node } };
}
