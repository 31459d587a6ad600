/**
 * The five stages in which one builds a node. Most schedules start it from a disk with a log, and every crash ends in a
 * restart. So a schedule's faults decide among the first three stages, and a breach moves on if the disk or a log had a
 * part in it.
 */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import type { Finding } from '#grader/check/finding.ts';
import type { Stage } from '#grader/kit/stages.ts';
import { isStart } from '#grader/sim/world/schedule.ts';
import type { RaftDisk } from '../world/protocol.ts';
import type { Turn } from './books/book-entries.ts';
import { electionMinMs } from './books/election-timers.ts';
import { diskRules } from './play/can-wait.ts';
import { upToDate } from './rules/rule.ts';
import { olderTermRefused } from './rules/terms.ts';
import { voteNeedsUpToDateLog } from './rules/votes.ts';
import { gentle } from './schedules/directed-clusters.ts';
import type { RaftSchedule } from './schedules/schedule.ts';

export const stages: readonly Stage<RaftSchedule>[] = [
  { id: 'calm-election', title: 'A calm election' },
  { id: 'crashed-leader', title: 'A crashed leader', brings: needsAnotherElection },
  { id: 'bad-network', title: 'A bad network', brings: hasBadNetwork, rules: [olderTermRefused.id] },
  { id: 'restarts', title: 'Restarts', rules: diskRules },
  { id: 'logs', title: 'Logs', brings: isAboutLogs, rules: [voteNeedsUpToDateLog.id] },
];

/** A node crashes, or scripted peers fall silent as if they had. */
function needsAnotherElection({ world, triggers, peers }: RaftSchedule): boolean {
  return world.faults.length > 0 || triggers.length > 0 || peers.kind === 'scripted';
}

/** Messages are lost, repeated or late. To its peers, a paused node looks the same. */
function hasBadNetwork({ world: { network, faults, fates }, triggers, peers }: RaftSchedule): boolean {
  if (network.loss > 0 || network.duplication > 0 || network.spikeMs > 0) return true;
  if (faults.some(({ kind }) => kind === 'cut' || kind === 'pause')) return true;
  if (triggers.some(({ then }) => then !== 'crash') || fates?.some(({ outcome }) => outcome === 'drop')) return true;
  if (peers.kind !== 'scripted') return peers.kind === 'cued';
  const { grant, higher, twice, delayMaxMs, ignoresHeartbeatsFrom, retorts } = peers.behaviour;
  if (higher > 0 || twice > 0 || delayMaxMs > gentle.delayMaxMs || ignoresHeartbeatsFrom !== undefined) return true;
  // A peer challenges a node that may have won only if it has missed the heartbeats.
  if (grant > 0 && retorts !== undefined) return true;
  return peers.moves.some(
    ({ at, type, termOffset }) => termOffset < 0 || (grant > 0 && type !== 'AppendEntries' && at > electionMinMs),
  );
}

/** Nothing goes wrong in the cluster, but its nodes have logs. */
function isAboutLogs(schedule: RaftSchedule): boolean {
  const { disks, fates } = schedule.world;
  return (
    fates === null &&
    disks.some((disk) => disk?.log.length) &&
    !needsAnotherElection(schedule) &&
    !hasBadNetwork(schedule)
  );
}

/** See `Plan.without`. It leaves out a step that would change nothing. */
export function withoutLaterStages(schedule: RaftSchedule): [stage: string, RaftSchedule][] {
  const { disks, faults } = schedule.world;
  const withoutLogs = withWorld(schedule, { disks: disks.map((disk) => disk && { ...disk, log: [] }) });
  const withoutDisks = {
    ...withWorld(schedule, { disks: disks.map(() => null), faults: faults.filter(({ kind }) => kind !== 'restart') }),
    triggers: schedule.triggers.filter(({ then }) => then !== 'crash'),
    peers: withoutCrashes(schedule.peers),
  };
  const restarts =
    faults.some(({ kind }) => kind === 'restart') || schedule.triggers.some(({ then }) => then === 'crash');
  const plainer: [string, RaftSchedule][] = [];
  if (disks.some((disk) => disk?.log.length)) plainer.push(['logs', withoutLogs]);
  if (restarts || disks.some((disk) => disk !== null)) plainer.push(['restarts', withoutDisks]);
  return plainer;
}

function withoutCrashes(peers: RaftSchedule['peers']): RaftSchedule['peers'] {
  if (peers.kind !== 'cued') return peers;
  return { ...peers, rounds: peers.rounds.map((round) => round.filter(({ kind }) => kind !== 'crash')) };
}

/** The first stage that has all that a breach needed, if its schedule may not show that. `disks` are the first ones. */
export function stageNeeded(
  { stage, causes }: Finding,
  happened: readonly Turn[],
  disks: readonly (RaftDisk | null)[],
): string | undefined {
  if (stage !== undefined) return stage;
  const cited = causes.flatMap((event) => happened[event] ?? []);
  if (cited.some(refusesForItsLog)) return 'logs';
  const before = happened.slice(0, Math.max(...causes) + 1);
  if (cited.some(({ kind }) => kind === 'restart') || anyForgot(before, disks)) return 'restarts';
  return cited.some((turn) => isAskedAgain(turn, before)) ? 'bad-network' : undefined;
}

/** A node that ignores logs would have granted this vote. */
function refusesForItsLog({ node, received, term, vote }: Turn): boolean {
  const request = received?.message;
  if (request?.type !== 'RequestVote' || upToDate(node, request)) return false;
  return request.term > term || (request.term === term && (vote === -1 || vote === request.sender));
}

/** Whether a node came up without the term and vote that it had had, or crashed between two saves. */
function anyForgot(happened: readonly Turn[], disks: readonly (RaftDisk | null)[]): boolean {
  const known: (Pick<Turn, 'term' | 'vote'> | null)[] = [...disks];
  return happened.some((turn) => {
    const before = known[turn.node.index];
    known[turn.node.index] = turn;
    return turn.cutShort || (isStart(turn.kind) && before && (turn.term !== before.term || turn.vote !== before.vote));
  });
}

function isAskedAgain({ node, event, received }: Turn, happened: readonly Turn[]): boolean {
  if (received?.message.type !== 'RequestVote') return false;
  const { sender, term } = received.message;
  return happened.slice(0, event).some((turn) => {
    const earlier = turn.received?.message;
    return turn.node === node && earlier?.type === 'RequestVote' && earlier.sender === sender && earlier.term === term;
  });
}
