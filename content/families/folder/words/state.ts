/** The viewer's tables hold what the judge knows: the message just received, the requests, the outputs and the disks. */
import { cutInWords } from '#content/families/cluster/words/network.ts';
import { foldedInWords } from '#content/words/columns.ts';
import { eventsByLane, laneStatesOf, lanesOf } from '#content/words/lanes.ts';
import { capitalised, inLine, isObject } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import { clockError, clockReading, nodeList } from '#content/words/setting.ts';
import type { PartsReader, StatePart, StateRow } from '#content/words/tables.ts';
import { nodesMax } from '#contract/folder/limits.ts';
import { typeText } from './messages.ts';
import { type Notes, notesOf } from './notes.ts';
import { type ClientRequest, isOpenAfter, requestsOf } from './requests.ts';
import { turnLetter } from './turns.ts';
import { argumentsText, callText, literal, nameText, unbroken, valueText } from './values.ts';

/** How many ended requests, outputs per node, and fields of a message to show, and how long a value may be. */
const endedMost = 6;
const outputsMost = 12;
const fieldsMost = 12;
const valueMost = 200;

const turnsNote = 'Letters order the events of one millisecond: a comes before b.';

export function clientsState(scene: Scene): PartsReader {
  const { trace, names, unfolded } = scene;
  const folded = foldedInWords(trace, unfolded);
  const requests = requestsOf(trace);
  const notes = trace.events.map(notesOf);
  const byLane = eventsByLane(trace);
  const statesAfter = laneStatesOf(scene);
  return (index) => {
    const event = trace.events[index];
    if (!event) return { parts: [], notes: [] };
    const past = byLane.map((events) => events.filter((one) => one <= index).map((one) => notes[one]!));
    const lanes = lanesOf(trace).filter((lane) => lane === event.node || (unfolded?.has(lane) ?? true));
    const down = statesAfter(index).flatMap(({ kind, lane }) => (kind === 'down' ? [lane] : []));
    const parts = [
      requestsPart(
        scene,
        requests.filter(({ lane }) => lanes.includes(lane)),
        index,
      ),
      ...outputParts(scene, lanes, notes, past, index),
      ...(notes.some(({ saved }) => saved !== undefined) ? [diskPart(scene, lanes, past, index)] : []),
      ...(trace.clocks ? [clockPart(scene, lanes, down, index)] : []),
      ...receivedPart(scene, index),
    ];
    const outages =
      down.length > nodesMax.drawn
        ? [`${capitalised(nodeList(trace, down))} are down.`]
        : down.map((lane) => `${names.head(lane)} is down${past[lane]!.at(-1)?.forGood ? ' for good' : ''}.`);
    const cut = cutInWords(trace, names, event.at);
    const hasTurns = parts[0]!.rows.some(({ cells }) => /[a-z]/.test(cells[1]!.text));
    return {
      parts: parts.filter(({ rows }) => rows.length > 0),
      notes: [hasTurns ? turnsNote : '', ...outages, cut ?? '', folded].filter(Boolean),
    };
  };
}

/** The open and the cited requests, and the latest of the others. */
function requestsPart({ trace, names, cited }: Scene, all: readonly ClientRequest[], index: number): StatePart {
  const begun = all.filter(({ from }) => from <= index);
  const latest = new Set(begun.filter((request) => !isOpenAfter(request, index)).slice(-endedMost));
  const isCited = ({ from, end }: ClientRequest): boolean => cited.has(from) || cited.has(end?.event ?? -1);
  const shown = begun.filter((request) => isOpenAfter(request, index) || latest.has(request) || isCited(request));
  const figure = (event: number): string =>
    `${Math.round(trace.events[event]!.at * 10) / 10}${turnLetter(trace, event)}`;
  const rows = shown.map((request): StateRow => {
    const { call, lane, from, reply } = request;
    const end = isOpenAfter(request, index) ? undefined : request.end;
    const result = !end ? 'open' : reply ? valueText(trace, reply.value, 40) : 'cancelled';
    return {
      name: callText(trace, call, 24),
      cells: [
        { text: names.short(lane) },
        { text: `${figure(from)}–${end ? figure(end.event) : ''}` },
        { text: result, changed: from === index || end?.event === index },
      ],
    };
  });
  return { title: 'Request', columns: ['Node', 'Open, ms', 'Reply'], rows };
}

/** A long value beside it must not break it in two. */
const rowHead = ({ names }: Scene, lane: number): string => names.head(lane).replace(' ', '\u00a0');

/** A table for each kind of output that the trace has, with each node's so far. */
function outputParts(
  scene: Scene,
  lanes: readonly number[],
  notes: readonly Notes[],
  past: readonly Notes[][],
  index: number,
): StatePart[] {
  const { trace } = scene;
  const kinds = new Map(notes.flatMap(({ outputs }) => outputs).map((output) => [output.name, output]));
  return [...kinds].slice(0, fieldsMost).map(([name, example]) => ({
    title: 'Output',
    columns: [`${nameText(trace, example)}(…) so far`],
    rows: lanes.map((lane) => {
      const calls = past[lane]!.flatMap(({ outputs }) => outputs).filter((output) => output.name === name);
      const texts = calls.slice(-outputsMost).map((call) => {
        const text = argumentsText(trace, call, 40);
        return call.arguments.length === 1 ? text : `(${text})`;
      });
      const earlier = calls.length > outputsMost ? [`${calls.length - outputsMost} earlier`] : [];
      const changed = trace.events[index]!.node === lane && notes[index]!.outputs.some((one) => one.name === name);
      return { name: rowHead(scene, lane), cells: [{ text: [...earlier, ...texts].join(', ') || 'none', changed }] };
    }),
  }));
}

const diskPart = (scene: Scene, lanes: readonly number[], past: readonly Notes[][], index: number): StatePart => ({
  title: 'Disk',
  columns: ['Last saved'],
  rows: lanes.map((lane) => {
    const notes = past[lane]!;
    const saved = notes.findLast((one) => one.saved !== undefined)?.saved;
    const text = saved === undefined ? 'empty' : unbroken(literal(saved, valueMost));
    const changed = lane === scene.trace.events[index]!.node && notes.at(-1)?.saved !== undefined;
    return { name: rowHead(scene, lane), cells: [{ text, changed }] };
  }),
});

const clockPart = (scene: Scene, lanes: readonly number[], down: readonly number[], index: number): StatePart => ({
  title: 'Clock',
  columns: ['Shows, ms', 'Runs'],
  rows: lanes.map((lane) => ({
    name: rowHead(scene, lane),
    cells: [
      { text: down.includes(lane) ? 'down' : String(clockReading(scene.trace, lane, index)) },
      { text: clockError(scene.trace, lane).rate || 'right' },
    ],
  })),
});

function receivedPart({ trace, names }: Scene, index: number): StatePart[] {
  const { message } = trace.events[index]!;
  if (!message) return [];
  const { body, from } = message;
  // The database does not keep the fields' order.
  const fields = isObject(body) ? Object.entries(body).toSorted(([a], [b]) => (a < b ? -1 : 1)) : [['contents', body]];
  const rows = fields
    .filter(([, value]) => value !== undefined)
    .slice(0, fieldsMost)
    .map(([key, value]) => ({ name: inLine(key, 16), cells: [{ text: unbroken(literal(value, valueMost)) }] }));
  return [{ title: typeText(message) || 'Message', columns: [`from ${names.inText(from)}`], rows }];
}
