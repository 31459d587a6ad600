/**
 * The plots of a chain, each a few requests long. They know only two sorts of request: a *query*, whose reply tells
 * much, and an *update*. Most leave some nodes knowing more than the others, and then ask both sides in turn.
 */
import type { Random } from '#grader/sim/random.ts';
import { type Circle, highestOf, only } from './circle.ts';
import type { Link, Snag } from './link.ts';

/** It yields how many milliseconds to wait, or the request to wait for. */
export type Plot<Result = void> = Generator<number | Link, Result>;

export interface Wish {
  node?: number | undefined;
  /** The nodes from which to prefer one, if none is named. Default: those that it `meets`. */
  among?: Circle;
  /** The nodes that it should prefer to talk to. */
  meets?: Circle;
  snag?: Snag | undefined;
  /** It talks to every node, not to a bare majority. */
  isOpen?: true;
  /** Each of its rounds meets other nodes than the one before. */
  roams?: true;
}

/** What a plot can do. */
export interface Cast {
  readonly random: Random;
  readonly mayRestart: boolean;
  query(wish?: Wish): Plot<Link>;
  update(wish?: Wish): Plot<Link>;
  /** Restarts one of these nodes, or all nodes. Each execution has its own chance of that, which may be 0. */
  perhapsRestart(among: Circle): Plot;
  restart(node: number): void;
  /** Lets a stuck request go on. It takes `stuckMs` to finish. */
  resume(link: Link): void;
  /** The answers that a request got arrive again, in a moment. */
  echo(link: Link): void;
  isAlive(link: Link): boolean;
}

/** Time enough for a request to do what it can. */
export const stuckMs = 7;

/** Most programs try again within this time. */
const timeoutMs = 250;

const reached = ({ circle, node }: Link): Circle => circle | only(node);

const narrowed = (random: Random): Snag => ({ kind: 'narrowed', round: random.pick([1, 2, 2, 2, 2, 2, 2, 2, 2, 3]) });

/** Asks the nodes that know more, through one `among` these, and then the others. */
function* compare(cast: Cast, knowing: Circle, among = knowing): Plot {
  const first = yield* cast.query({ meets: knowing, among });
  yield* cast.perhapsRestart(first.circle & ~knowing);
  yield* cast.query({ meets: ~knowing });
  if (cast.random.chance(0.3)) yield* cast.query({ meets: knowing });
}

/** An update ends. The next query meets as few of its nodes as it can, and those may have restarted. */
function* done(cast: Cast): Plot {
  const { random } = cast;
  const update = yield* cast.update();
  yield* cast.perhapsRestart(random.chance(0.5) ? update.circle : update.circle & ~only(update.node));
  yield* cast.query({ meets: ~reached(update) });
}

/** An update reaches too few nodes. If it is answered all the same, the others should know of it. */
function* halfDone(cast: Cast): Plot {
  const { random } = cast;
  const update = yield* cast.update({ snag: narrowed(random) });
  if (update.isAnswered) return void (yield* cast.query({ meets: ~reached(update) }));
  yield* compare(cast, reached(update), random.chance(0.3) ? ~reached(update) : reached(update));
  if (random.chance(0.65)) return;
  // It comes back long after it was overwritten.
  yield* cast.update();
  if (cast.mayRestart && random.chance(0.5)) cast.restart(update.node);
  else if (random.chance(0.5)) cast.resume(update);
  else {
    // It may time out, and then start again.
    yield timeoutMs;
    cast.resume(update);
    yield timeoutMs;
  }
  yield 2 * stuckMs;
  yield* cast.query();
}

/** A stuck update has a rival that cannot see it: on another node, on its own, or in that node's next life. */
function* rivals(cast: Cast): Plot {
  const { random } = cast;
  const isRetry = cast.mayRestart && random.chance(0.45);
  const snag: Snag = isRetry || random.chance(0.5) ? { kind: 'narrowed', round: 2 } : { kind: 'deafened', round: 1 };
  if (isRetry) snag.missesItself = true;
  const first = yield* cast.update({ snag });
  if (isRetry) {
    if (cast.isAlive(first)) cast.restart(first.node);
    yield 3;
  }
  const node = isRetry || random.chance(snag.kind === 'deafened' ? 0.5 : 0.15) ? first.node : undefined;
  let rival = yield* cast.update({ node, meets: ~reached(first) });
  if (snag.kind === 'narrowed') return yield* compare(cast, first.circle | (isRetry ? 0 : only(first.node)));
  if (random.chance(0.3)) rival = yield* cast.update({ node: rival.node, meets: rival.circle });
  first.circle = ~rival.circle | only(first.node);
  cast.resume(first);
  yield stuckMs;
  yield* compare(cast, random.pick([rival.circle, ~rival.circle]));
}

/** An update passes a query whose answers are slow. A second query must not make do with those. */
function* overtaken(cast: Cast): Plot {
  const { random } = cast;
  const query = yield* cast.query({ snag: { kind: 'deafened', round: random.between(1, 2) } });
  const isJoined = random.chance(0.3);
  const snag = !isJoined && random.chance(0.75) ? ({ kind: 'narrowed', round: 2 } as const) : undefined;
  const asked = only(query.node);
  const among = snag && random.chance(0.4) ? asked : ~asked;
  const update = yield* cast.update({ among, meets: isJoined ? ~asked : asked, snag });
  cast.resume(query);
  if (isJoined) return void (yield* cast.query({ node: query.node }));
  yield stuckMs;
  yield* cast.query({ meets: snag ? ~(reached(update) | asked) : ~only(update.node) });
}

/** Two requests have had their first round. A node that both asked may restart, and then each goes on in turn. */
function* race(cast: Cast): Plot {
  const { random } = cast;
  const snag: Snag = { kind: 'deafened', round: 1 };
  // A node that lags behind would lose the race at once.
  yield* cast.query({ isOpen: true });
  const update = yield* cast.update({ snag });
  const ask = random.chance(0.7) ? cast.query : cast.update;
  const other = yield* ask({ among: ~reached(update), meets: ~only(update.node), snag });
  const shared = update.circle & other.circle & ~only(update.node) & ~only(other.node);
  if (cast.mayRestart && shared !== 0 && random.chance(0.8)) cast.restart(highestOf(shared));
  yield 2;
  for (const link of random.chance(0.75) ? [update, other] : [other, update]) {
    cast.resume(link);
    yield stuckMs;
  }
  yield* cast.query();
}

/** An update's rounds meet different nodes, so some see only its second. An older request then reaches one of those. */
function* straggler(cast: Cast): Plot {
  yield* cast.query({ isOpen: true });
  const late = yield* cast.random.pick([cast.query, cast.update])({ snag: { kind: 'deafened', round: 1 } });
  const update = yield* cast.update({ among: ~reached(late), meets: only(late.node), roams: true });
  cast.resume(late);
  yield stuckMs;
  yield* cast.query({ among: late.circle & ~only(late.node), meets: ~only(update.node) });
}

/** A query learns of a half-done update, but cannot pass it on. If it is answered all the same, the others should know. */
function* hasty(cast: Cast): Plot {
  const update = yield* cast.update({ snag: { kind: 'narrowed', round: 2 } });
  const query = yield* cast.query({ meets: reached(update), snag: { kind: 'narrowed', round: 2 } });
  if (query.isAnswered) yield* cast.query({ meets: ~(reached(update) | reached(query)) });
}

/** A query reaches too few nodes, which have missed an update. */
function* cornered(cast: Cast): Plot {
  const update = yield* cast.update();
  yield* cast.query({ meets: ~reached(update), snag: { kind: 'narrowed', round: 1 } });
}

/** A node misses an update and restarts. At the same age it gets the same request as before, and the old answers. */
function* relived(cast: Cast): Plot {
  if (!cast.mayRestart) return;
  const { node } = yield* cast.query();
  const ask = cast.random.chance(0.75) ? cast.query : cast.update;
  cast.restart(node);
  yield 2;
  const before = yield* ask({ node });
  yield* cast.update({ meets: ~only(node) });
  cast.restart(node);
  yield 2;
  cast.echo(before);
  const again = yield* ask({ node });
  if (!again.isQuery) yield* cast.query({ meets: ~only(node) });
}

/** With their weights. */
export const plots: readonly (readonly [(cast: Cast) => Plot, number])[] = [
  [done, 10],
  [halfDone, 24],
  [rivals, 27],
  [race, 10],
  [straggler, 5],
  [overtaken, 16],
  [hasty, 8],
  [cornered, 5],
  [relived, 8],
];
