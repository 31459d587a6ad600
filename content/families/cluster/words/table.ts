/** A cluster's table of events. What an event sent goes on a second line, so that the table fits a narrow pane. */
import { inRanges } from '#content/words/id-ranges.ts';
import { enumerated, member, textIn } from '#content/words/reading.ts';
import type { Names, Scene } from '#content/words/scene.ts';
import type { TableCell, TableColumn, TraceTable } from '#content/words/tables.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { takesDown } from '#contract/verdict/faults.ts';
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

export interface Phrases {
  /** Before the sender: "granted by". */
  received: string;
  /** Before the receivers: "asks". */
  sends: string;
}

type PhrasesOf = (message: TraceMessage) => Phrases;
type OwnColumn = TableColumn & { cell: (event: TraceEvent) => TableCell };

export const clusterTable = ({ trace, names }: Scene, phrasesOf: PhrasesOf, own: readonly OwnColumn[]): TraceTable => ({
  layout: 'stacked',
  columns: [
    { head: 'Time', kind: 'number' },
    { head: 'Node', kind: 'number' },
    { head: 'Event', kind: 'fill', cites: true },
    ...own.map(({ head, kind }) => ({ head, kind })),
  ],
  rows: trace.events.map((event, index) => ({
    event: index,
    cells: [
      { text: String(event.at), unit: 'ms' },
      { text: String(names.id(event.node)) },
      { text: eventInShort(event, names, phrasesOf), below: sentInShort(event, names, phrasesOf) },
      ...own.map(({ cell }) => cell(event)),
    ],
  })),
});

/** "granted by 1", "timer", or the method that the judge called. */
const eventInShort = ({ kind, message, ledger }: TraceEvent, names: Names, phrasesOf: PhrasesOf): string =>
  message && kind === 'receive'
    ? `${phrasesOf(message).received} ${names.id(message.from)}`
    : visibleText(textIn(ledger, 'call') ?? kind);

/** What an event sent, in order: "asks 1 and 2", "refuses 2, then heartbeat to 0 and 2". Empty if it sent nothing. */
export function sentInShort({ sent = [] }: TraceEvent, names: Names, phrasesOf: PhrasesOf): string {
  const groups: { sends: string; to: number[] }[] = [];
  for (const message of sent) {
    const { sends } = phrasesOf(message);
    const last = groups.at(-1);
    if (last?.sends === sends) last.to.push(names.id(message.to));
    else groups.push({ sends, to: [names.id(message.to)] });
  }
  return groups.map(({ sends, to }) => `${sends} ${enumerated(to)}`).join(', then ');
}

/**
 * A persistent field, with the disk's value if that differs and the table `marksUnsaved`. A node that has never saved
 * would start with `fresh`.
 */
export const keptColumn = (
  head: string,
  key: string,
  text: (value: unknown) => string,
  fresh: unknown,
  marksUnsaved = true,
): OwnColumn => ({
  head,
  kind: 'value',
  cell({ kind, state, ledger }) {
    const saved = member(ledger?.disk, key);
    if (takesDown(kind)) return saved === undefined ? { text: '–' } : besideDisk('', text(saved));
    const memory = text(state[key]);
    if (!marksUnsaved || ledger?.disk === undefined || memory === text(saved === undefined ? fresh : saved))
      return { text: memory };
    return besideDisk(memory, saved === undefined ? 'empty' : text(saved));
  },
});

const besideDisk = (text: string, disk: string): TableCell => ({
  text,
  versus: { kind: 'stored', spoken: ', on ', text: `disk ${disk}` },
});

/** Names the lanes that the judge plays, and explains the table's underlining. */
export function clusterTableNote({ names }: Scene, { rows }: TraceTable, played: readonly number[]): string {
  const isUnsaved = rows.some(({ cells }) => cells.some(({ text, versus }) => text !== '' && versus));
  return [
    played.length > 0 && `The judge plays ${nodesInWords(names, played)}.`,
    isUnsaved && 'Underlined: in memory, but not on disk.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** "node 1", "nodes 1 and 2". */
export const nodesInWords = (names: Names, lanes: readonly number[]): string =>
  `${lanes.length === 1 ? 'node' : 'nodes'} ${enumerated(inRanges(lanes.map(names.id)))}`;
