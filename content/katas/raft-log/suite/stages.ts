import { unusualFates } from '#content/families/cluster/suite/smaller.ts';
import type { Stage } from '#grader/kit/stages.ts';
import type { WorldFault } from '#grader/sim/world/faults.ts';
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

/** A node that is down from the start only makes the majority a bare one. */
const faultsIn = ({ world, actions }: LogSchedule): WorldFault[] =>
  world.faults.filter(({ kind, at }) => kind !== 'crash' || at > (actions[0]?.at ?? Infinity));

/** To a follower, a stand-in's odd requests look like late or early ones. */
function hasBadNetwork(schedule: LogSchedule): boolean {
  const { world, actions } = schedule;
  if (world.fates === null || faultsIn(schedule).length > 0 || unusualFates(world).length > 0) return true;
  return actions.some((action) => 'back' in action);
}

/** A node may meet what an earlier leader or an earlier life has left. */
function hasPast(schedule: LogSchedule): boolean {
  const { world, actions } = schedule;
  if (faultsIn(schedule).some(({ kind }) => kind === 'crash' || kind === 'restart')) return true;
  return world.disks.some((disk) => disk !== null) || actions.filter(({ kind }) => kind === 'elect').length > 1;
}
