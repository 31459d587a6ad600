/** The state of each request, of the store and of the money. */
import type { Lane } from '#contract/game/steering.ts';
import { counted } from '#contract/text/counted.ts';
import type { History } from '../history.ts';
import { amountOf, clock, moneyText } from '../phrases.ts';
import { letter, startOf } from '../schedule.ts';
import type { Entry } from '../store-service.ts';
import { cut, entryText, statusText } from './call-words.ts';
import { type PaymentsGame, isSleep, pendingOf } from './game.ts';

/** How many entries and charges a lane lists. */
const listedMax = 3;

/** The requests come first, and the processor follows the store. */
export const storeLaneOf = ({ isLevel, requestsMax, servers }: PaymentsGame): number =>
  isLevel ? requestsMax : servers.invocations.length;

export const lanesOf = (game: PaymentsGame): Lane[] => [
  ...Array.from({ length: storeLaneOf(game) }, (_, request): Lane => ({
    name: `Request ${letter(request)}`,
    stroke: 'absent',
    ...requestState(game, request),
  })),
  storeLane(game),
  processorLane(game.context.books.history),
];

const fact = (name: string, value: string) => ({ name, value });

function requestState(game: PaymentsGame, request: number): Pick<Lane, 'status' | 'facts'> {
  const invocation = game.servers.invocations[request];
  if (!invocation) return { status: 'Not sent', facts: [] };
  const { run, said } = invocation;
  const facts = [fact('key', cut(run.plan.key || 'none')), fact('amount', amountOf(run.plan))];
  if (run.end.kind === 'killed') return { status: 'Killed', facts };
  if (said) return { status: said.kind === 'answered' ? `Said ${statusText(said.response.status)}` : 'Failed', facts };
  const pending = pendingOf(game, request);
  if (pending.length === 0) return { status: 'Never answers', facts };
  return { status: pending.every(isSleep) ? 'Asleep' : 'Waiting', facts };
}

export function storeStroke({ calls }: History, entries: readonly Entry[]): 'plain' | 'pending' | 'settled' {
  if (entries.length === 0) return 'plain';
  return calls.some(({ leaves, after }) => leaves === 'answer' && entries.includes(after!)) ? 'settled' : 'pending';
}

function storeLane({ context: { schedule, store, world, books } }: PaymentsGame): Lane {
  const { entries } = world.state.store;
  const status = { plain: 'Empty', pending: 'Key claimed', settled: 'Answer saved' }[
    storeStroke(books.history, entries)
  ];
  const facts = entries.slice(0, listedMax).flatMap((entry, index) => {
    const { key, record, expiresAt } = entry;
    const nth = index === 0 ? '' : ` ${index + 1}`;
    const ageMs = record && startOf(schedule) + world.now - record.createdAt;
    const life = expiresAt <= world.now ? 'already' : `in ${clock(expiresAt - world.now)}`;
    return [
      fact(`key${nth}`, cut(key)),
      fact(`record${nth}`, entryText(entry)),
      ageMs === undefined
        ? fact(`expires${nth}`, expiresAt === Infinity ? 'never' : life)
        : fact(`age${nth}`, clock(ageMs)),
    ];
  });
  return { name: store.lane, stroke: 'plain', status, facts: facts.length > 0 ? facts : [fact('record', 'none')] };
}

function processorLane({ ledger }: History): Lane {
  const facts = ledger
    .slice(0, listedMax)
    .map(({ moved }) => fact(moved!.id, moneyText(moved!.amount, moved!.currency)));
  const status = ledger.length === 0 ? 'No charge' : counted(ledger.length, 'charge');
  return { name: 'Processor', stroke: 'plain', status, facts: facts.length > 0 ? facts : [fact('charged', 'nothing')] };
}
