/** How the diagram draws payments: requests beside what they share, records as strokes, and charges as squares. */
import type { DiagramWords, Records, Squares } from '#content/words/diagram-words.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { isAsked, isError } from './calls.ts';
import { movesOf } from './moves.ts';
import type { StoreWords } from './store-words.ts';

export const paymentsDiagram = (store: StoreWords): Partial<DiagramWords> => ({
  laneOrder: (trace) => besideTheStore(trace, store),
  // Its labels are amounts of money.
  wordyLane: ({ lanes = [] }) => lanes.indexOf('Processor'),
  tone(trace, message) {
    if (isAsked(trace, message)) return 'plain';
    return isError(message) || store.refuses(trace, message) ? 'refuse' : 'grant';
  },
  squares: charges,
  records: (trace) => storedRecords(trace, store),
  labelsEveryMessage: true,
  explains: () => true,
  legend: {
    ...store.legend,
    square: 'money moved',
    ringedSquare: 'the first charge',
    refusedWithRecords: 'refused or failed',
  },
});

/** The first request, the store, the second request, the processor, then all others. */
function besideTheStore({ lanes = [], nodes }: Trace, store: StoreWords): number[] {
  const all = Array.from({ length: nodes }, (_, lane) => lane);
  const shared = [store.lane, 'Processor']
    .map((name) => lanes.indexOf(name))
    .filter((lane) => lane >= 0 && lane < nodes);
  const requests = all.filter((lane) => !shared.includes(lane));
  const order: number[] = [];
  while (shared.length > 0 && requests.length > 0) order.push(requests.shift()!, shared.shift()!);
  return [...order, ...shared, ...requests];
}

function charges(trace: Trace, broken: number | undefined): Squares {
  const moves = new Map(movesOf(trace).map(({ event, key }) => [event, key]));
  const twice = keyChargedTwice(moves, broken);
  const all = [...moves.keys()];
  return { all: new Set(all), ringed: new Set(all.filter((event) => moves.get(event) === twice)) };
}

/** The key for which money had moved more than once when the rule broke. */
function keyChargedTwice(moves: ReadonlyMap<number, string>, broken: number | undefined): string | undefined {
  const seen = new Set<string>();
  for (const [index, key] of moves) {
    if (broken === undefined || index > broken) break;
    if (seen.has(key)) return key;
    seen.add(key);
  }
  return undefined;
}

function storedRecords(trace: Trace, store: StoreWords): Records {
  return {
    lane: trace.lanes?.indexOf(store.lane) ?? -1,
    writes: store.writes(trace).map(({ event, key, record }) => ({
      event,
      key,
      record: record && {
        look: record.status === 'completed' ? 'thick' : 'dashed',
        expires: record.expires,
        gone: record.gone,
      },
    })),
  };
}
