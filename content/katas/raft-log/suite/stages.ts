import { unusualFates } from '#content/families/cluster/suite/smaller.ts';
import type { Stage } from '#grader/kit/stages.ts';
import type { LogSchedule } from '../world/schedule.ts';
import { commitNeedsMajority, commitNeverFalls, commitOwnTerm, followerCommitsMatched } from './rules/commits.ts';
import { leaderHasCommitted, oneCommandPerIndex } from './rules/harms.ts';
import { proposalCommits } from './rules/progress.ts';

const committing = [commitNeedsMajority, followerCommitsMatched, commitNeverFalls, proposalCommits, oneCommandPerIndex];

export const stages: readonly Stage<LogSchedule>[] = [
  { id: 'copying', title: 'Copying the log' },
  { id: 'committing', title: 'Committing', rules: committing.map(({ id }) => id) },
  { id: 'bad-network', title: 'A bad network', brings: hasBadNetwork },
  { id: 'new-leaders', title: 'Crashes and new leaders', brings: hasPast, rules: [leaderHasCommitted.id] },
  { id: 'earlier-terms', title: 'Entries from earlier terms', rules: [commitOwnTerm.id] },
];

/** To a follower, a stand-in's odd requests look like late ones. */
function hasBadNetwork({ world, actions }: LogSchedule): boolean {
  if (world.fates === null || world.faults.length > 0 || unusualFates(world).length > 0) return true;
  return actions.some((action) => 'back' in action);
}

/** A node may meet what an earlier leader or an earlier life has left. */
function hasPast({ world, actions }: LogSchedule): boolean {
  if (world.faults.some(({ kind }) => kind === 'crash') || world.disks.some((disk) => disk !== null)) return true;
  return actions.filter(({ kind }) => kind === 'elect').length > 1;
}
