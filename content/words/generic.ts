/** The default for each of a kata's words: an event shows the fields of its state, and any that the judge disputes. */
import { faults, isNodeFault } from '#contract/verdict/faults.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { fieldTable, cellOf, fieldsOf, isContradicted } from './field-table.ts';
import type { Words } from './kata-words.ts';
import { absence, lanesOf, type LaneState, laneStatesOf } from './lanes.ts';
import { capitalised, inLine } from './reading.ts';
import type { Names, Scene } from './scene.ts';
import { typeInLine } from './spelling.ts';
import type { PartsReader, StateCell } from './tables.ts';
import type { KataTelling } from './telling.ts';

export const genericWords: Words = {
  laneNoun: 'Node',
  laneName: ({ lanes }, lane) => lanes?.[lane],
  laneInText: (name) => `the ${name.toLowerCase()}`,
  time: 'ticks',
  turnLetter: () => '',
  recognises: () => false,
  variantFor: () => undefined,
  tell: () => ({}),
  unseenCauses: () => [],
  logs: null,
  state: genericState,
  tabledFields: [],
  inFlight: (trace, { type = 'message' }) => ({ what: typeInLine(trace, type, 40) }),
  table: fieldTable,
  tableNote: ({ trace }) =>
    isContradicted(trace) ? 'Your code’s value is underlined, next to the expected value.' : '',
  coverage: {},
  folding: { isIdle: () => false, leastFolded: Infinity, inWords: () => '' },
  polling: null,
  calls: null,
  isMinor: () => false,
  endsAtViolation: false,
  hidesIdleTimers: false,
  outline: (trace) => trace,
  diagram: {
    laneLook: () => 'plain',
    laneOrder: () => null,
    wordyLane: () => -1,
    hub: () => -1,
    tone: () => 'plain',
    lateAfter: () => Infinity,
    blamesUndelivered: false,
    requestAmong: () => -1,
    rivals: () => ({ lanes: [], labels: [] }),
    atFault: () => undefined,
    squares: () => ({ all: new Set(), ringed: new Set() }),
    records: () => null,
    spans: ({ spans = [] }) => spans,
    requests: () => [],
    hasShortMessages: false,
    labelsEveryEvent: false,
    labelsEveryMessage: false,
    explains: () => false,
    numberedNouns: ['node', 'tick'],
    hasLongOutcomes: false,
    showsCausality: false,
    legend: {},
  },
};

/** Supplies the members that a kata's `tell` leaves out. */
export const genericTelling = ({ trace, names }: Scene): KataTelling => ({
  event(index) {
    const event = trace.events[index]!;
    const fields = fieldsOf({ nodes: 1, events: [event] }).map((field) => {
      const { text, judge } = cellOf(event, field);
      const lines = [`${field} ${text}`, ...(judge === undefined ? [] : [`should be ${judge}`])];
      return { text, wrong: judge !== undefined, lines: lines.map((line) => inLine(line, 80)) };
    });
    // The diagram has room for one named field, or for all values without their names.
    const values = inLine(fields.map(({ text }) => text).join(', '), 24);
    const wrong = fields.findLast((field) => field.wrong);
    return {
      action: actionOf(event, names),
      outcome: fields.map(({ lines }) => lines.join(', ')).join('; '),
      label: wrong?.lines ?? (values === '' ? [] : [values]),
      brief: inLine(wrong?.text ?? values, 14),
    };
  },
  message({ type, body }) {
    const text = inLine(type ?? body ?? '', 24);
    return text === '' ? null : { label: text, brief: text };
  },
  breach: () => null,
});

function actionOf({ kind, message }: TraceEvent, names: Names): string {
  if (kind === 'send' && message) return `Sends a message to ${names.inText(message.to)}`;
  if (kind === 'receive' && message) return `Receives a message from ${names.inText(message.from)}`;
  return isNodeFault(kind) ? capitalised(faults[kind].verb) : `${capitalised(kind)} event`;
}

function genericState(scene: Scene): PartsReader {
  const statesAfter = laneStatesOf(scene);
  const columns = lanesOf(scene.trace).map(scene.names.head);
  const fields = fieldsOf(scene.trace);
  return (index) => {
    const states = statesAfter(index);
    const rows = fields.map((field) => ({
      name: inLine(field, 40),
      cells: states.map((state) => stateCell(state, field)),
    }));
    return { parts: [{ title: 'State', columns, rows }], notes: [] };
  };
}

function stateCell(state: LaneState, field: string): StateCell {
  if (state.kind !== 'up') return { text: absence[state.kind] };
  const { text, judge } = cellOf(state.event, field);
  const before = state.earlier && cellOf(state.earlier, field).text;
  return { text, changed: state.acted && text !== before, broken: judge !== undefined };
}
