/** How a schedule of this kata shrinks: every decision written out, then fewer of them, fewer nodes, no delays. */
import { withoutChunks } from '#grader/check/shrink.ts';
import { renumbered, undoes, type WorldFault } from '#grader/sim/world/faults.ts';
import type { RaftMessage } from '../../world/protocol.ts';
import type { Turn } from '../books/book-entries.ts';
import { beatMaxMs, electionMaxMs } from '../books/election-timers.ts';
import { oneNodesView } from './one-nodes-view.ts';
import { type RaftSchedule, type ScriptedMessage, withWorld } from './schedule.ts';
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
    for (const pairs of withoutChunks(faultPairs(world.faults)))
      if (pairs.length * 2 <= world.faults.length)
        yield withWorld(schedule, { faults: pairs.flat().sort((a, b) => a.at - b.at) });
  }
  if (peers.kind === 'replayed')
    for (const messages of withoutChunks(peers.messages)) yield withMessages(schedule, messages);
  if (!whole) yield* sooner(schedule);
  const fates = world.fates ?? [];
  const unusual = fates.filter((fate) => fate.outcome !== world.network.delayMinMs || fate.duplicate !== undefined);
  if (unusual.length < fates.length) yield withWorld(schedule, { fates: unusual });
  else for (const fewer of withoutChunks(unusual)) yield withWorld(schedule, { fates: fewer });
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

/** Cuts each wait between two decisions to 1 ms, a quarter or a half. Waits are mostly filled with heartbeats. */
function* sooner(schedule: RaftSchedule): Generator<RaftSchedule> {
  const { world, peers } = schedule;
  const messages = peers.kind === 'replayed' ? peers.messages : [];
  const times = [...new Set([...world.faults, ...messages].map(({ at }) => at))].sort((a, b) => a - b);
  for (const [index, at] of times.entries()) {
    const wait = at - (times[index - 1] ?? 0);
    if (wait < 4) continue;
    for (const rest of [1, wait / 4, wait / 2]) {
      const earlier = Math.floor(wait - rest);
      const moved = (time: number) => (time >= at ? time - earlier : time);
      const faults = world.faults.map((fault) => ({ ...fault, at: moved(fault.at) }));
      // The calm begins, and the schedule ends, that much sooner, too.
      const shorter = withWorld(schedule, { faults, calmAt: moved(world.calmAt), endAt: moved(world.endAt) });
      const said = messages.map((message) => ({ ...message, at: moved(message.at) }));
      yield said.length === 0 ? shorter : withMessages(shorter, said);
    }
  }
}

/** Pairs each fault with its repair. Shrinking removes them together, so that every fault still ends. */
function faultPairs(faults: readonly WorldFault[]): WorldFault[][] {
  const rest = [...faults];
  const pairs: WorldFault[][] = [];
  while (rest.length > 0) {
    const begin = rest.shift() as WorldFault;
    const at = rest.findIndex((fault) => undoes(fault, begin));
    pairs.push(at === -1 ? [begin] : [begin, ...rest.splice(at, 1)]);
  }
  return pairs;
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
  const moved = (index: number) => (index > gone ? index - 1 : index);
  const faults = world.faults.flatMap(
    (fault) => renumbered(fault, (index) => (index === gone ? undefined : moved(index))) ?? [],
  );
  const fates =
    world.fates
      ?.filter((fate) => fate.from !== gone && fate.to !== gone)
      .map((fate) => ({ ...fate, from: moved(fate.from), to: moved(fate.to) })) ?? null;
  const fewer: RaftSchedule = {
    ...schedule,
    world: {
      ...world,
      ids: world.ids.toSpliced(gone, 1),
      disks: world.disks.toSpliced(gone, 1),
      drawsOf: world.ids.map((_, index) => world.drawsOf?.[index] ?? index).toSpliced(gone, 1),
      faults,
      fates,
    },
    liveness: liveness && { ...liveness, connected: liveness.connected.filter((index) => index !== gone).map(moved) },
  };
  if (peers.kind !== 'replayed') return fewer;
  return withMessages(
    fewer,
    peers.messages
      .filter((message) => message.from !== gone)
      .map((message) => ({ ...message, from: moved(message.from) })),
  );
}
