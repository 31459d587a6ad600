/** The moves of the client, the servers, the store and the clock. */
import { dayMs, hourMs } from '#contract/time-units.ts';
import { placeOf } from '../book-entries.ts';
import { amountOf, clock } from '../phrases.ts';
import type { Pending } from '../play/agenda.ts';
import { failOver } from '../play/carry-out.ts';
import type { Run } from '../runs.ts';
import { forgotten, letter, type RequestPlan, together, toleranceMs } from '../schedule.ts';
import { functionName } from './call-words.ts';
import { type PaymentsGame, isSleep, type Move, pendingOf, stepWith, storeWouldAnswer } from './game.ts';
import { horizonOf, nextMoment } from './time.ts';

interface MoveGroup {
  title: string;
  note: string;
  choices: { title: string; detail: string; lane?: number; offers: Move[] }[];
}

export const groupMoves = (game: PaymentsGame): MoveGroup[] => [
  client(game),
  servers(game),
  ...failovers(game),
  time(game),
];

const group = (title: string, note: string, offers: Move[] = []): MoveGroup => ({
  title,
  note,
  choices: offers.length === 0 ? [] : [{ title: '', detail: '', offers }],
});

function client({ context: { books, world }, servers, requestsMax }: PaymentsGame): MoveGroup {
  const { runs, happenings, schedule } = books.history;
  if (runs.length >= requestsMax) return group('Client', `may send only ${requestsMax} requests`);
  const arrives = world.now > happenings.at(-1)!.at + dayMs + toleranceMs ? forgotten : together;
  const send = (move: string, label: string, plan: RequestPlan): Move => ({
    move,
    label,
    told: label,
    make() {
      servers.start({ ...plan, arrives, lost: false });
      return true;
    },
  });
  const first = runs[0]!.plan;
  const other = { ...first, body: first.body === 1 ? 0 : 1 };
  const offers: Move[] = [
    { ...send('retry', 'Send a retry', first), key: 'N' },
    { ...send('other', `Send ${amountOf(other)} instead`, other), key: 'Shift+N' },
  ];
  // A counterexample may depend on an odd key, card or header.
  const planned = schedule.requests[runs.length];
  if (planned && ![first, other].some((plan) => contentOf(plan) === contentOf(planned)))
    return group('Client', 'a retry repeats request A', [
      ...offers,
      send('planned', `Send the judge’s request ${letter(runs.length)}`, planned),
    ]);
  return group('Client', 'sends the same key again', offers);
}

const contentOf = ({ key, body, reordered, proxied }: RequestPlan): string =>
  JSON.stringify([key, body, reordered, proxied]);

function servers(game: PaymentsGame): MoveGroup {
  const busy = game.context.books.history.runs.filter(({ index }) => pendingOf(game, index).length > 0);
  const choices = busy.map((run) => ({
    title: '',
    detail: '',
    lane: run.index,
    offers: [...serverMoves(game, run)],
  }));
  return { title: 'Servers', note: busy.length > 0 ? 'a killed one never answers' : 'none is running', choices };
}

function* serverMoves(game: PaymentsGame, { index: request }: Run): Generator<Move> {
  const name = letter(request);
  const pending = pendingOf(game, request);
  const awaited = pending.find((one) => !isSleep(one));
  const [sleep] = pending.filter(isSleep).sort((a, b) => a.dueAt - b.dueAt);
  if (sleep && sleep.dueAt <= horizonOf(game)) {
    const label = `Wake ${name} from its ${clock(sleep.dueAt - sleep.call.issuedAt)} sleep`;
    const key = request < 9 && { key: String(request + 1) };
    yield { move: `wake ${name}`, label, told: label, ...key, at: sleep.dueAt, make: () => stepWith(game, sleep) };
  }
  const kill = (one: Pending, applied: boolean, label: string): Move => ({
    move: `${applied ? 'kill-after' : 'kill'} ${name}`,
    label,
    told: label,
    key: applied ? 'Shift+K' : 'K',
    make: () => stepWith(game, one, { kind: 'killed', request, on: placeOf(one.call), nth: one.call.nth, applied }),
  });
  yield kill(awaited ?? sleep!, false, `Kill ${name}`);
  // Nobody could tell whether a dead server's read took place.
  if (awaited && awaited.call.verb !== 'read')
    yield kill(awaited, true, `Kill ${name} after its ${functionName(awaited.call)}`);
}

/** As in the judge's schedules, an execution has at most one failover. */
function failovers(game: PaymentsGame): MoveGroup[] {
  const { store, books } = game.context;
  if (!store.failover) return [];
  if (books.history.loss) return [group('Failover', 'happens only once')];
  const { undone = 0 } = storeWouldAnswer(game, store.failover(3), nextMoment(game));
  const offers = ['Lose the last write', 'Lose the last 2 writes', 'Lose the last 3 writes']
    .slice(0, undone)
    .map((label, index): Move => ({
      move: `failover ${index + 1}`,
      label,
      told: label,
      make() {
        failOver(game.context, index + 1);
        return false;
      },
    }));
  return [group('Failover', 'loses writes of the last second', offers)];
}

const minutes = { move: 'wait', label: 'Wait 3 minutes', key: 'W', ms: 180_000 };
const waits = [
  { move: 'wait seconds', label: 'Wait 10 seconds', key: 'Shift+W', ms: 10_000 },
  minutes,
  { move: 'wait day', label: 'Wait 25 hours', ms: dayMs + hourMs },
];

function time(game: PaymentsGame): MoveGroup {
  const { now } = game.context.world;
  const leftMs = horizonOf(game) - now;
  const offers = (game.isLevel ? [minutes] : waits)
    .filter(({ ms }) => ms <= leftMs)
    .map(({ ms, ...offer }): Move => ({ ...offer, told: offer.label, at: now + ms, make: () => false }));
  const note = leftMs < minutes.ms ? 'to wait minutes, finish or kill every request' : 'passes only if you wait';
  return group('Time', note, offers);
}
