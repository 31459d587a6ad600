import { finding, type Finding } from '#grader/check/finding.ts';
import { termAt } from '../../world/logs.ts';
import { type Turn, when } from '../../world/turn.ts';
import type { Books, Commit } from './books.ts';
import { commitRule, turnRule } from './rule.ts';

/** The last index that more than half of the nodes are known to have. */
const onMajority = ({ stored }: Commit): number => stored.toSorted((a, b) => b - a)[stored.length >> 1]!;

const leads = ({ turn }: Commit): boolean => turn.after.state === 'Leader';

/** Other nodes may have the entry too, without the leader knowing. */
const knownCopies = ({ turn, stored }: Commit): string =>
  `it knew of saved copies on only ${stored.filter((last) => last >= turn.after.commitIndex).length} of ${stored.length} nodes`;

/** The last turn in which a peer that does not count for this commit acknowledged its index, in an earlier term. */
function oldReplyBehind({ turn, stored }: Commit, turns: readonly Turn[]): Turn | undefined {
  const { commitIndex, currentTerm } = turn.after;
  const isOutdated = ({ node, received: reply }: Turn): boolean =>
    node === turn.node &&
    reply?.message.type === 'AppendEntriesReply' &&
    reply.message.success &&
    reply.message.term < currentTerm &&
    reply.message.index >= commitIndex &&
    stored[reply.from]! < commitIndex;
  return turns.slice(0, turn.event + 1).findLast(isOutdated);
}

/** Says what a leader did and knew, and why an `old` reply adds nothing to that. */
function withOldReply({ turn }: Commit, did: string, knew: string, old: Turn | undefined): Finding {
  if (!old) return finding`${did} ${when(turn, turn)}, when ${knew}.`;
  const stale = `was from term ${old.received!.message.term}, and says nothing about term ${turn.after.currentTerm}`;
  if (old === turn)
    return finding`${did} ${when(turn, turn)}, when ${knew}. The reply that it had just received ${stale}.`;
  return {
    ...finding`${did} ${when(turn)}, when ${knew}. The reply that it received ${when(old)} ${stale}.`,
    by: turn,
  };
}

export const commitNeedsMajority = commitRule({
  id: 'commit-needs-majority',
  title: 'A leader commits only what a majority has saved, by replies of its own term',
  headline: 'A leader committed without a majority',
  explanation:
    'Every later leader needs a majority’s votes, so only an entry on a majority’s disks is sure to be on one of its voters.',
  source: 'Raft, Figure 2 and §5.3',
  reached: leads,
  check(commit, { turns }) {
    const { turn, stored } = commit;
    const { commitIndex: index, log } = turn.after;
    if (!leads(commit) || index <= Math.min(log.length, onMajority(commit))) return null;
    const did = `Node ${turn.id} committed up to entry ${index}`;
    if (index > log.length) return finding`${did} ${when(turn, turn)}, though its log ended at index ${log.length}.`;
    if (stored[turn.node]! < index)
      return finding`${did} ${when(turn, turn)}, when ${knownCopies(commit)}. Its own disk lacked the entry.`;
    return withOldReply(commit, did, knownCopies(commit), oldReplyBehind(commit, turns));
  },
});

export const commitOwnTerm = commitRule({
  id: 'commit-own-term',
  title: 'A leader counts copies only for entries of its own term',
  headline: 'A leader counted copies of an earlier term’s entry',
  explanation:
    'Voters compare last terms, so a node with a newer entry can still beat a majority that holds an older one: the paper’s Figure 8. An entry of the leader’s own term beats every rival, and commits all before it.',
  source: 'Raft, Figure 8 and §5.4.2',
  reached: (commit) => leads(commit) && commit.turn.after.log[0]?.term !== commit.turn.after.currentTerm,
  check(commit, { turns }) {
    const { turn, stored } = commit;
    const { commitIndex: index, currentTerm, log } = turn.after;
    const last = Math.min(log.length, onMajority(commit));
    if (!leads(commit) || index > last || termAt(log, last) === currentTerm) return null;
    // If every node has the entry, no leader can lack it (§5.4.2).
    if (stored.every((one) => one >= index)) return null;
    const did = `Node ${turn.id} led term ${currentTerm}, and committed entry ${index} of term ${termAt(log, index)!}`;
    const knew = `${knownCopies(commit)}. It knew of no majority for an entry of term ${currentTerm}`;
    return withOldReply(commit, did, knew, oldReplyBehind(commit, turns));
  },
});

export const followerCommitsMatched = {
  ...commitRule({
    id: 'follower-commits-matched',
    title: 'A follower commits only what its leader has committed and has matched in its log',
    headline: 'A follower committed too much',
    explanation:
      'The leader’s commit index is about the leader’s log. Beyond what a request has matched, a follower may hold other entries.',
    source: 'Raft, Figure 2',
    check(commit) {
      if (leads(commit)) return null;
      const { turn, matched, heard } = commit;
      const { commitIndex } = turn.after;
      const but =
        commitIndex > heard
          ? `it had heard of no leaderCommit above ${heard}`
          : `its log was known to match the leader’s only up to index ${matched}`;
      return finding`Node ${turn.id} committed up to entry ${commitIndex} ${when(turn, turn)}, though ${but}.`;
    },
  }),
  reached: ({ answers }: Books): boolean => answers.some(({ turn }) => turn.after.commitIndex > 0),
};

export const commitNeverFalls = turnRule({
  id: 'commit-never-falls',
  title: 'A running node’s commit index never falls',
  headline: 'A commit was taken back',
  explanation:
    'A committed command may have been carried out. A late request or a new leader may know less, but undoes nothing.',
  source: 'Raft, Figure 2',
  reached: ({ before }) => before.commitIndex > 0,
  check(turn) {
    const { id, before, after } = turn;
    if (after.commitIndex >= before.commitIndex) return null;
    return finding`Node ${id} lowered its commitIndex from ${before.commitIndex} to ${after.commitIndex} ${when(turn, turn)}.`;
  },
});
