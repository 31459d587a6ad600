/** How a schedule of this kata shrinks: every decision written out, then fewer of them, fewer nodes, no delays. */
import {
  fewerFates,
  fewerFaults,
  indexWithout,
  nodesWithout,
  shorterWaits,
  worldWithout,
  withWorld,
} from '#content/families/cluster/suite/smaller.ts';
import { withoutChunks } from '#grader/check/shrink.ts';
import type { RaftMessage } from '../../world/protocol.ts';
import type { Turn } from '../books/book-entries.ts';
import { beatMaxMs, electionMaxMs } from '../books/election-timers.ts';
import { oneNodesView } from './one-nodes-view.ts';
import type { RaftSchedule, ScriptedMessage } from './schedule.ts';
import { laterStarts, type Broken } from './shorter.ts';

/** With this many events, most must go in one step: removing them one by one would cost too much. */
const manyEvents = 100;
/** A later start changes the timeouts, so the same number of elections may take longer. */
const slackMs = 2 * electionMaxMs;

/** Smaller candidates for a schedule that is written out, boldest first. `broken` is null after a crash. */
export function* smallerSchedules(schedule: RaftSchedule, broken: Broken | null): Generator<RaftSchedule> {
  const { world, peers } = schedule;
  // That rule is about a partition that never heals, and half of the partition would be a different network.
  const whole = schedule.liveness?.rule === 'partition-majority-elects' && broken?.liveness !== false;
  if (broken !== null && !broken.liveness) yield* uptoThere(schedule, broken);
  if (broken !== null && broken.event >= manyEvents)
    for (const later of laterStarts(schedule, broken)) yield withWorld(later, { endAt: later.world.endAt + slackMs });
  if (!whole) {
    for (let node = world.ids.length - 1; node >= 1 && world.ids.length > 1; node--) yield withoutNode(schedule, node);
    if (peers.kind === 'submission' && world.ids.length > 1) yield withoutNode(schedule, 0);
    for (const faults of fewerFaults(world)) yield withWorld(schedule, { faults });
  }
  if (peers.kind === 'replayed')
    for (const messages of withoutChunks(peers.messages)) yield withMessages(schedule, messages);
  if (!whole) yield* sooner(schedule);
  for (const fates of fewerFates(world)) yield withWorld(schedule, { fates });
  yield* plainer(schedule);
}

/** Leaves out everything after the violation, and everything that only other nodes saw. */
function* uptoThere(schedule: RaftSchedule, { happened, event }: Broken): Generator<RaftSchedule> {
  const { at, node } = happened[event] as Turn;
  if (schedule.peers.kind === 'submission' && schedule.world.ids.length > 1)
    yield oneNodesView(schedule, happened, node.index, at);
  const ends = (endAt: number): RaftSchedule => ({ ...withWorld(schedule, { calmAt: endAt, endAt }), liveness: null });
  if (at < schedule.world.endAt || schedule.liveness !== null) yield ends(at);
  // A violation found only at the end was due some time after the event that it cites.
  for (const due of [beatMaxMs, 2 * electionMaxMs]) if (at + due + 1 < schedule.world.endAt) yield ends(at + due + 1);
}

/** Tries fresh disks, lower terms, and ids from 0. */
function* plainer(schedule: RaftSchedule): Generator<RaftSchedule> {
  const { world, peers } = schedule;
  const terms = world.disks.flatMap((disk) => disk?.term ?? []);
  if (terms.length > 0) {
    const fresh = withWorld(schedule, { disks: world.disks.map(() => null) });
    yield peers.kind === 'replayed' ? inLowerTerms(fresh, peers.messages, Math.max(...terms)) : fresh;
    yield fresh;
  }
  if (peers.kind === 'replayed') {
    const least = Math.min(...peers.messages.map(({ message }) => message.term));
    if (terms.length === 0 && least > 1 && least < Infinity) yield inLowerTerms(schedule, peers.messages, least - 1);
  }
  if (world.ids.some((id, index) => id !== index)) yield calledByIndex(schedule);
}

/** Makes each id the node’s index, also on disks and in messages: correct candidates ask in their own name. */
function calledByIndex(schedule: RaftSchedule): RaftSchedule {
  const { world, peers } = schedule;
  const renamed = (id: number) => world.ids.indexOf(id);
  const called = withWorld(schedule, {
    ids: world.ids.map((_, index) => index),
    disks: world.disks.map((disk) => disk && { ...disk, vote: renamed(disk.vote) }),
  });
  if (peers.kind !== 'replayed') return called;
  const signed = (message: RaftMessage): RaftMessage => ({ ...message, sender: renamed(message.sender) });
  const messages = peers.messages.map((said) => ({ ...said, message: signed(said.message) }));
  return withMessages(called, messages);
}

function inLowerTerms(schedule: RaftSchedule, messages: readonly ScriptedMessage[], by: number): RaftSchedule {
  const lower = (term: number) => Math.max(0, term - by);
  return withMessages(
    schedule,
    messages.map((said) => {
      const { term, lastLogIndex, lastLogTerm } = said.message;
      const last = lastLogIndex === 0 ? 0 : Math.max(1, lower(lastLogTerm));
      return { ...said, message: { ...said.message, term: Math.max(1, lower(term)), lastLogTerm: last } };
    }),
  );
}

/** Waits are mostly filled with heartbeats. */
function* sooner(schedule: RaftSchedule): Generator<RaftSchedule> {
  const { peers } = schedule;
  for (const { world, own } of shorterWaits(schedule.world, peers.kind === 'replayed' ? peers.messages : []))
    yield own.length === 0 ? { ...schedule, world } : withMessages({ ...schedule, world }, own);
}

function withMessages(schedule: RaftSchedule, messages: readonly ScriptedMessage[]): RaftSchedule {
  return {
    ...withWorld(schedule, { moments: messages.map((message) => message.at) }),
    peers: { kind: 'replayed', messages },
  };
}

/** Removes a node with its messages and faults. Later nodes move down by one index. */
function withoutNode(schedule: RaftSchedule, gone: number): RaftSchedule {
  const { world, peers, liveness } = schedule;
  const fewer: RaftSchedule = {
    ...schedule,
    world: worldWithout(world, gone),
    liveness: liveness && { ...liveness, connected: nodesWithout(liveness.connected, gone) },
  };
  if (peers.kind !== 'replayed') return fewer;
  return withMessages(
    fewer,
    peers.messages
      .filter((message) => message.from !== gone)
      .map((message) => ({ ...message, from: indexWithout(message.from, gone) })),
  );
}
