/** Notes on what a reader might miss in the state tables, one sentence each. */
import { cutInWords } from '#content/families/cluster/words/network.ts';
import type { LaneState } from '#content/words/lanes.ts';
import { enumerated } from '#content/words/reading.ts';
import type { Names, Scene } from '#content/words/scene.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { logEndInWords, diskOf, nodeStateOf, unsaved } from './node-state.ts';
import type { Votes } from './votes.ts';

const mostNotes = 5;

export function electionNotes(
  scene: Scene,
  states: readonly LaneState[],
  counted: ReadonlyMap<TraceEvent, Votes>,
  index: number,
  notesUnsaved: boolean,
): string[] {
  const { names, trace } = scene;
  const rivals = rivalLeaders(states);
  const notes = [
    savedLateNote(scene, index),
    rivals.length > 1 ? `Nodes ${enumerated(rivals.map(names.id))} lead the same term.` : null,
    cutInWords(trace, names, trace.events[index]?.at ?? 0),
  ];
  for (const state of states) {
    if (!('event' in state)) continue;
    const name = names.head(state.lane);
    const { given } = counted.get(state.event)!;
    if (given.length > 1) notes.push(`${name} has voted for ${enumerated(given)} in one term.`);
    if (notesUnsaved && state.kind === 'up') notes.push(unsavedNote(name, state.event));
  }
  notes.push(logsNote(trace.events[index], names));
  if (states.some(({ kind }) => kind === 'hidden'))
    notes.push('The judge plays the nodes that show no state, so only their messages appear.');
  return notes.filter((note) => note !== null).slice(0, mostNotes);
}

/** The tables show the disk after the event, when it may have caught up with what the node sent. */
function savedLateNote({ rule, causes, trace, names }: Scene, index: number): string | null {
  if (rule !== 'durable-before-send' || index !== Math.max(...causes)) return null;
  const event = trace.events[index]!;
  const lost = unsaved(event);
  if (diskOf(event) === null || lost.term || lost.vote) return null;
  return `The table shows the disk after this event, not when ${names.inText(event.node)} sent its message.`;
}

/** For a vote request that depends on the logs. */
function logsNote(event: TraceEvent | undefined, names: Names): string | null {
  const { message, ledger } = event ?? {};
  if (event?.kind !== 'receive' || message?.type !== 'RequestVote') return null;
  const asks = logEndInWords(message.body);
  const votes = logEndInWords(ledger?.disk);
  if (!asks || !votes || asks === votes) return null;
  return `The log of ${names.inText(message.from)} ends with ${asks}; ${names.inText(event.node)}’s ends with ${votes}.`;
}

function unsavedNote(name: string, event: TraceEvent): string | null {
  const memory = nodeStateOf(event);
  const disk = diskOf(event);
  const lost = unsaved(event);
  if (disk && lost.term)
    return `${name} is in term ${memory.term}; its disk says ${disk.term}. A crash would roll it back.`;
  if (!disk || !lost.vote) return null;
  const saved = typeof disk.vote === 'number' ? `a vote for ${disk.vote}` : 'no vote';
  return `${name} says that it voted for ${memory.vote as number}; its disk has ${saved}. A crash would let it vote again.`;
}

/** Lanes that lead a term at the same time as another. */
export function rivalLeaders(states: readonly LaneState[]): readonly number[] {
  const leading = states.flatMap((state) => {
    if (state.kind !== 'up') return [];
    const { role, term } = nodeStateOf(state.event);
    return role === 'leader' ? [{ lane: state.lane, term }] : [];
  });
  return leading.filter(({ term }) => leading.filter((one) => one.term === term).length > 1).map(({ lane }) => lane);
}
