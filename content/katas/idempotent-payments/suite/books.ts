/** The judge's own record of an execution, written down as it happens. */
import { Unreadable, type Store } from './store.ts';
import type { Deed } from './asked.ts';
import {
  resolvedTrue,
  type Call,
  type End,
  type Happening,
  type History,
  type Outcome,
  type Run,
  type Unwritten,
} from './history.ts';
import type { Move } from './processor.ts';
import { type RecordWatch, watchRecords } from './record-watch.ts';
import type { RequestPlan, Schedule } from './schedule.ts';

export interface Books extends Omit<RecordWatch, 'knownFor' | 'overwrites'> {
  arrival(plan: RequestPlan, at: number, store: Store): Run;
  /** Records a handler's call. `creates` lists the charge calls that are still in flight. */
  issue(
    request: number,
    name: Call['name'],
    args: string,
    deed: Deed | Unreadable,
    at: number,
    creates: readonly Call[],
  ): Call;
  effect(call: Call, at: number, store: Store, failed: string | null): void;
  settled(call: Call, outcome: Outcome, at: number): void;
  kill(run: Run, call: Call, at: number, lost: boolean): void;
  end(run: Run, end: End, at: number): void;
  /** Records what the run's handler has printed since it last resumed. */
  printed(run: Run, text: string): void;
  history(ledger: readonly Move[]): History;
}

/** Opens empty books for one execution. The world reports each step to them, and `history` returns the result. */
export function createBooks(schedule: Schedule): Books {
  const runs: Run[] = [];
  const calls: Call[] = [];
  const happenings: Happening[] = [];
  const watch = watchRecords(runs, happenings);
  const printed = new Map<Happening, string>();
  const storeKeys = new Map<string, Set<string>>();
  let epoch = 0;
  let moves = 0;
  /** Requests that have inserted a record or taken one over. */
  const claimants = new Set<Run>();
  const counts = new Map<Run, Record<string, number>>();
  const countFor = (run: Run, place: string): number => {
    const mine = counts.get(run) ?? {};
    counts.set(run, mine);
    mine[place] = (mine[place] ?? -1) + 1;
    return mine[place];
  };

  /** The latest step, if it was skipped. `effect` builds its first happening, unless it was a sleep. */
  let skipped: { call: Call; effect?: () => Happening } | null = null;
  const happen = (one: Happening): number => {
    skipped = null;
    return happenings.push(one) - 1;
  };
  const lastIn = () => happenings.length - 1;
  /** Keeps a handler that polls for minutes from filling the trace. */
  const told = (call: Call, run: Run) =>
    run.calls.length <= callsTold || !(call.name === 'get' || call.name === 'sleep');
  const unwritten = new Map<number, Unwritten>();
  /** Skips a step of a long poll and lets the previous event represent it. Skipped sleeps are not even counted. */
  const passOver = ({ name }: Call, gets: 0 | 1): number => {
    if (name === 'sleep') return lastIn();
    const sofar = unwritten.get(happenings.length) ?? { events: 0, gets: 0 };
    unwritten.set(happenings.length, { events: sofar.events + 1, gets: sofar.gets + gets });
    return lastIn();
  };
  /** Records the skipped poll that ends a wait after all, so that what the handler does next has its own event. */
  const recall = (run: Run, at: number): void => {
    if (skipped?.call.request !== run.index || skipped.call.settledAt !== at) return;
    const { call, effect } = skipped;
    if (effect) {
      const { events, gets } = unwritten.get(happenings.length)!;
      unwritten.set(happenings.length, { events: events - 2, gets: gets - 1 });
      call.effectIn = happen(effect());
    }
    call.settledIn = run.lastIn = happen({ kind: 'settled', at, call });
  };

  return {
    arrival(plan, at, store) {
      if (plan.arrives.kind === 'forgotten') epoch += 1;
      const keys = storeKeys.get(plan.key ?? '') ?? new Set();
      const found = [...keys].map((key) => store.get(key, at)).find((entry) => entry !== null) ?? null;
      const run: Run = {
        index: runs.length,
        plan,
        epoch,
        payment: plan.key ? `${epoch} ${plan.key}` : null,
        arrivedAt: at,
        startedIn: -1,
        end: { kind: 'unanswered' },
        endedAt: -1,
        endedIn: -1,
        calls: [],
        lastIn: -1,
        storeFailed: false,
        storeFailedInTime: false,
        chargeFailed: false,
        polling: { sleptMs: 0, calls: 0 },
        found,
        lostBy: null,
      };
      runs.push(run);
      run.startedIn = run.lastIn = happen({ kind: 'arrival', at, run });
      return run;
    },

    issue(request, name, args, deed, at, creates) {
      const run = runs[request]!;
      const readable = !(deed instanceof Unreadable);
      const storeKey = readable && 'key' in deed ? deed.key : null;
      const key = run.payment;
      const isCreate = name === 'create' && key !== null;
      if (name !== 'get' && name !== 'sleep' && name !== 'insert') recall(run, at);
      const call: Call = {
        id: calls.length,
        request,
        name,
        storeKey,
        charge: readable && deed.name === 'create' ? deed.charge : null,
        args,
        deed,
        nth: countFor(run, placeOf(name)),
        issuedAt: at,
        issuedIn: lastIn(),
        settledAt: null,
        settledIn: -1,
        effectIn: null,
        effectAt: null,
        outcome: null,
        faulted: false,
        slowed: false,
        wrote: false,
        moved: null,
        rival: isCreate ? (creates.find((other) => runs[other.request]!.payment === key) ?? null) : null,
        known: isCreate ? watch.knownFor(key, at) : null,
        claimed: claimants.has(run),
        completes: false,
        settlesClaim: false,
        reopens: false,
      };
      calls.push(call);
      run.calls.push(call);
      if (readable && deed.name === 'sleep') run.polling = { sleptMs: deed.ms, calls: 0 };
      else run.polling.calls += 1;
      if (storeKey !== null && run.plan.key) {
        const keys = storeKeys.get(run.plan.key) ?? new Set();
        storeKeys.set(run.plan.key, keys.add(storeKey));
      }
      return call;
    },

    effect(call, at, store, failed) {
      if (call.moved) moves += 1;
      const run = runs[call.request]!;
      if (failed !== null && call.faulted) run[call.name === 'create' ? 'chargeFailed' : 'storeFailed'] = true;
      call.effectAt = at;
      const effect = (): Happening => ({ kind: 'effect', at, call, entries: store.entries(at), moves, failed });
      call.effectIn = told(call, run) ? happen(effect()) : passOver(call, 1);
      if (!isLeftOver(call, run)) run.lastIn = call.effectIn;
      if (!told(call, run)) skipped = { call, effect };
    },
    inserted: watch.inserted,
    wrote: watch.wrote,
    deleted: watch.deleted,

    settled(call, outcome, at) {
      call.outcome = outcome;
      call.settledAt = at;
      const run = runs[call.request]!;
      if (outcome.kind === 'answered' && outcome.value === resolvedTrue && call.name !== 'create') claimants.add(run);
      call.settledIn = told(call, run) ? happen({ kind: 'settled', at, call }) : passOver(call, 0);
      if (!isLeftOver(call, run)) run.lastIn = call.settledIn;
      if (!told(call, run) && skipped?.call !== call) skipped = { call };
    },
    kill(run, call, at, lost) {
      run.end = { kind: 'killed' };
      run.endedAt = at;
      run.endedIn = run.lastIn = happen({ kind: 'killed', at, call, lost });
    },
    end(run, end, at) {
      recall(run, at);
      run.end = end;
      run.storeFailedInTime = run.storeFailed;
      run.endedAt = at;
      run.endedIn = run.lastIn = happen({ kind: 'end', at, run });
    },
    printed(run, text) {
      // A long poll's steps are not recorded, so their output goes to the last recorded event.
      const event = happenings.findLast((one) =>
        'run' in one ? one.run === run : one.kind === 'settled' && one.call.request === run.index,
      );
      if (event && text !== '') printed.set(event, [printed.get(event), text].filter(Boolean).join('\n'));
    },
    forgottenAt: watch.forgottenAt,
    history: (ledger) => ({
      schedule,
      runs,
      calls,
      ledger,
      overwrites: watch.overwrites,
      happenings,
      unwritten,
      printed,
    }),
  };
}

/** A handler's calls are all recorded up to this number. */
const callsTold = 12;

/** A timer or a read that outlasts the response, such as the loser of a race. No other request can notice it. */
const isLeftOver = ({ name }: Call, run: Run): boolean => run.endedIn >= 0 && (name === 'sleep' || name === 'get');

const placeOf = (name: Call['name']): string => (name === 'create' || name === 'sleep' ? name : 'store');
