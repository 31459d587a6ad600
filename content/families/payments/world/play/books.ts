/** The judge's own account of an execution in claims, answers and money, written down as it happens. */
import type { Glimpse } from '#grader/sim/inspector.ts';
import type { World } from '#grader/sim/service/world.ts';
import { newCall, newRun, placeOf } from '../book-entries.ts';
import { entryOf } from '../entries.ts';
import type { Failover, Happening, History } from '../history.ts';
import type { Call, End, Run } from '../runs.ts';
import { type RequestPlan, type Schedule, startOf } from '../schedule.ts';
import type { Outcome } from '../store-service.ts';
import type { Store, Watch } from '../store.ts';
import { Decisions } from '../turns.ts';
import type { BackEnd } from './back-end.ts';
import { EventLog, isPoll } from './event-log.ts';

export class Books {
  readonly history: History;
  readonly watch: Watch;
  /** When a handler last wrote to a store that held nothing. */
  claimedAt = 0;
  readonly #world: World<BackEnd>;
  readonly #eventLog = new EventLog();
  readonly #runs: Run[] = [];
  readonly #calls: Call[] = [];
  readonly #writes: Call[] = [];
  readonly #ledger: Call[] = [];
  readonly #printed = new Map<Happening, string>();
  readonly #glimpses = new Map<Happening, Glimpse>();
  /** By Idempotency-Key: the store's keys that its handlers have named. */
  readonly #storeKeys = new Map<string, Set<string>>();
  /** By request: its calls so far, and the store keys that it has written and not deleted. */
  readonly #tallies: { store: number; charge: number; sleep: number; held: (string | null)[] }[] = [];

  constructor(world: World<BackEnd>, store: Store, schedule: Schedule) {
    const { happenings, unwritten } = this.#eventLog;
    const runs = this.#runs;
    const calls = this.#calls;
    const ledger = this.#ledger;
    const observed = { printed: this.#printed, glimpses: this.#glimpses };
    const decisions = new Decisions();
    this.#world = world;
    this.watch = store.watch(runs);
    this.history = { store, schedule, runs, calls, ledger, loss: null, happenings, unwritten, decisions, ...observed };
  }

  arrival(plan: RequestPlan): Run {
    const { now, state } = this.#world;
    const isNewDay = plan.arrives.kind === 'forgotten' || plan.arrives.kind === 'overdue';
    const epoch = (this.#runs.at(-1)?.epoch ?? 0) + (isNewDay ? 1 : 0);
    const run = newRun(this.#runs.length, plan, epoch, startOf(this.history.schedule), now);
    for (const key of this.#storeKeys.get(plan.key ?? '') ?? []) {
      const entry = entryOf(state.store.entries, key);
      if (entry && now < entry.expiresAt) run.found ??= entry;
    }
    this.#runs.push(run);
    this.#tallies.push({ store: 0, charge: 0, sleep: 0, held: [] });
    run.startedIn = run.lastIn = this.#eventLog.happen({ kind: 'arrival', at: now, run });
    return run;
  }

  /** Records a handler's call. `pending` lists all calls that are still in flight. */
  issue(run: Run, name: string, args: string, pending: readonly { call: Call }[]): Call {
    const call = this.#add(run, name, args);
    const tally = this.#tallies[run.index]!;
    const { payment, plan } = run;
    call.nth = tally[placeOf(call)]++;
    call.claimed = tally.held.length > 0;
    if (call.verb === 'charge' && payment !== null) {
      const isRival = ({ verb, request }: Call): boolean =>
        verb === 'charge' && this.#runs[request]!.payment === payment;
      call.rival = pending.find((one) => isRival(one.call))?.call ?? null;
      call.known = this.watch.knownFor(payment, call.issuedAt);
    }
    if (typeof call.parsed === 'number') run.polling = { sleptMs: call.parsed, calls: 0 };
    else run.polling.calls += 1;
    if (call.storeKey !== null && plan.key)
      this.#storeKeys.set(plan.key, (this.#storeKeys.get(plan.key) ?? new Set<string>()).add(call.storeKey));
    return call;
  }

  /** Records the client library's second attempt at a call. */
  repeat(first: Call): Call {
    this.#eventLog.happen({ kind: 'unheard', at: this.#world.now, call: first });
    const call = this.#add(this.#runs[first.request]!, first.name, first.args);
    return Object.assign(call, { nth: first.nth, repeats: first, slowed: true });
  }

  /** The call has reached the store or the processor, and what it did there is marked in it. */
  effect(call: Call, failed: string | null): void {
    const { now: at, state } = this.#world;
    const { entries } = state.store;
    const run = this.#runs[call.request]!;
    if (call.moved) this.#ledger.push(call);
    if (call.faulted) run[call.verb === 'charge' ? 'chargeFailed' : 'storeFailed'] = true;
    call.effectAt = at;
    call.effectIn = this.#eventLog.effect(
      { kind: 'effect', at, call, entries, moves: this.#ledger.length, failed },
      run,
    );
    if (!isLeftOver(call, run)) run.lastIn = call.effectIn;
    if (!call.wrote) return;
    if (!call.before && entries.length === 1) this.claimedAt = at;
    this.#writes.push(call);
    this.watch.wrote(call);
  }

  failover(writes: number): void {
    const { now: at, state } = this.#world;
    const failover: Failover = {
      kind: 'failover',
      at,
      undone: this.#writes.splice(-writes),
      entries: state.store.entries,
    };
    this.history.loss = { ...failover, event: this.#eventLog.happen(failover) };
  }

  settled(call: Call, outcome: Outcome): void {
    const run = this.#runs[call.request]!;
    call.outcome = outcome;
    call.settledAt = this.#world.now;
    call.claims = call.leaves !== null || (call.repeats !== null && call.repeats.leaves !== null);
    const tally = this.#tallies[run.index]!;
    if (call.claims) tally.held.push(call.storeKey);
    else if (call.wrote) tally.held = tally.held.filter((key) => key !== call.storeKey);
    call.settledIn = this.#eventLog.settled(call, run, call.settledAt);
    if (!isLeftOver(call, run)) run.lastIn = call.settledIn;
  }

  kill(run: Run, call: Call, lost: boolean): void {
    run.end = { kind: 'killed' };
    run.endedAt = this.#world.now;
    run.endedIn = run.lastIn = this.#eventLog.happen({ kind: 'killed', at: run.endedAt, call, lost });
  }

  end(run: Run, end: End): void {
    this.#eventLog.recall(run, this.#world.now);
    run.end = end;
    run.storeFailedInTime = run.storeFailed;
    run.endedAt = this.#world.now;
    run.endedIn = run.lastIn = this.#eventLog.happen({ kind: 'end', at: run.endedAt, run });
  }

  /** A long poll's steps are not recorded, so their output goes to the handler's last recorded event. */
  printed(run: Run, text: string): void {
    const event = this.#lastEventOf(run);
    if (event) this.#printed.set(event, [this.#printed.get(event), text].filter(Boolean).join('\n'));
  }

  /** The lines of a step that is not recorded would mislead at another event, so they are dropped. */
  glimpsed(run: Run, glimpse: Glimpse): void {
    const event = this.#lastEventOf(run);
    if (event?.at === this.#world.now && !this.#glimpses.has(event)) this.#glimpses.set(event, glimpse);
  }

  /** From now on no poll is skipped, because a person makes each step and must see it. */
  recordEveryStep(): void {
    this.#eventLog.skipsPolls = false;
  }

  close(): History {
    for (const run of this.#runs)
      for (const other of this.#runs)
        if (run.payment !== null && other !== run && other.payment === run.payment && other.startedIn < run.lastIn)
          run.mates.push(other);
    this.#ledger.sort((a, b) => a.id - b.id);
    return this.history;
  }

  #lastEventOf(run: Run): Happening | undefined {
    return this.history.happenings.findLast((one) =>
      'run' in one ? one.run === run : one.kind === 'settled' && one.call.request === run.index,
    );
  }

  #add(run: Run, name: string, args: string): Call {
    const { now } = this.#world;
    const call = newCall(this.history.store, this.#calls.length, run, name, args, now);
    if (!isPoll(call) && call.verb !== 'add') this.#eventLog.recall(run, now);
    call.issuedIn = this.#eventLog.lastIn;
    this.#calls.push(call);
    run.calls.push(call);
    if (call.verb !== 'sleep') (call.verb === 'charge' ? run.creates : run.storeCalls).push(call);
    return call;
  }
}

/** A timer or a read that outlasts the response, such as the loser of a race. No other request can notice it. */
const isLeftOver = (call: Call, run: Run): boolean => run.endedIn >= 0 && isPoll(call);
