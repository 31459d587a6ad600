/** The viewer's state tables: each process's clocks, and the judge's if they differ. */
import { absence, lanesOf, type LaneState, laneStatesOf } from '#content/words/lanes.ts';
import type { Scene } from '#content/words/scene.ts';
import { spelt } from '#content/words/spelling.ts';
import type { PartsReader, StateCell, StatePart } from '#content/words/tables.ts';
import { isCorrupted } from './corrupted.ts';
import { lamportIn, vectorIn } from './stamps.ts';

const clocks = { Lamport: lamportIn, vector: vectorIn };

export function clocksState(scene: Scene): PartsReader {
  const statesAfter = laneStatesOf(scene);
  const columns = lanesOf(scene.trace).map(scene.names.head);
  const corrupted = isCorrupted(scene);
  const [ownTitle, countedTitle] = corrupted
    ? [`Stamps given to ${spelt(scene.trace, 'verify')}`, 'Before the judge corrupted them']
    : ['Clocks', 'Expected by the judge'];
  return (index) => {
    const states = statesAfter(index);
    const wrong = states.some((state) => 'event' in state && state.event.ledger !== undefined);
    const own = part(ownTitle, columns, states, (state, read) => ownCell(state, read, corrupted ? 'odd' : 'broken'));
    const counted = part(countedTitle, columns, states, (state, read) => countedCell(state, read));
    return { parts: wrong ? [own, counted] : [own], notes: [] };
  };
}

type Read = (stamp: unknown) => string | null;

const part = (
  title: string,
  columns: string[],
  states: readonly LaneState[],
  cell: (state: LaneState, read: Read) => StateCell,
): StatePart => ({
  title,
  columns,
  rows: Object.entries(clocks).map(([name, read]) => ({ name, cells: states.map((state) => cell(state, read)) })),
});

/** `mark` says how to show a value that is not the true one. */
function ownCell(state: LaneState, read: Read, mark: 'odd' | 'broken'): StateCell {
  if (!('event' in state)) return { text: absence[state.kind] };
  const text = read(state.event.state) ?? '–';
  const counted = state.event.ledger && read(state.event.ledger);
  const changed = state.acted && text !== ((state.earlier && read(state.earlier.state)) ?? '–');
  return { text, changed, [mark]: Boolean(counted) && counted !== text };
}

function countedCell(state: LaneState, read: Read): StateCell {
  if (!('event' in state)) return { text: absence[state.kind] };
  return { text: (state.event.ledger && read(state.event.ledger)) ?? read(state.event.state) ?? '–' };
}
