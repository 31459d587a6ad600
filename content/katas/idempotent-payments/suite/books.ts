/** The judge's own record of an execution, written down as it happens. */
import {
  Unreadable,
  isFinal,
  isTransient,
  sameResponse,
  type Entry,
  type Store,
  type StoredResponse,
} from './store.ts';
import type { Deed } from './asked.ts';
import type {
  Call,
  Completion,
  End,
  FinalAnswer,
  Happening,
  History,
  Outcome,
  Overwrite,
  Run,
  Unwritten,
} from './history.ts';
import type { Move } from './processor.ts';
import { dayMs, type RequestPlan, type Schedule } from './schedule.ts';

export interface Books {
  arrival(plan: RequestPlan, at: number, store: Store): Run;
  /** A handler has made a call. `creates` are those still in flight. */
  issue(
    request: number,
    name: Call['name'],
    args: string,
    deed: Deed | Unreadable,
    at: number,
    creates: readonly Call[],
  ): Call;
  effect(call: Call, at: number, store: Store, failed: string | null): void;
  inserted(call: Call, key: string, at: number): void;
  /** The record under the call's key was the one, and is now the other. */
  wrote(call: Call, before: Entry | null, entry: Entry | null): void;
  deleted(call: Call, before: Entry | null, at: number): void;
  settled(call: Call, outcome: Outcome, at: number): void;
  kill(run: Run, call: Call, at: number, lost: boolean): void;
  end(run: Run, end: End, at: number): void;
  /** What the run's handler has printed since it was let go on. */
  printed(run: Run, text: string): void;
  /** When every key that was ever inserted is past its 24 hours. */
  forgottenAt(): number;
  history(ledger: readonly Move[]): History;
}

export function createBooks(schedule: Schedule): Books {
  const runs: Run[] = [];
  const calls: Call[] = [];
  const happenings: Happening[] = [];
  const overwrites: Overwrite[] = [];
  /** By payment: the first final answer stored for it. */
  const finals = new Map<string, FinalAnswer & { expiresAt: number }>();
  /** By store key: how its record was completed, by whom, and until when that has to stay. */
  const kept = new Map<string, Completion & { by: Run; until: number }>();
  /** By store key: whose record it is. */
  const owners = new Map<string, Run>();
  const insertedAt = new Map<string, number>();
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

  /** What expired too early, by the time to live that its handler gave it, is known no more: another rule is about that. */
  const knownFor = (payment: string, at: number): FinalAnswer | null => {
    const final = finals.get(payment);
    return final && at < final.expiresAt ? final : null;
  };
  /** The call changes or deletes what was there: whose claim was it? */
  const replace = (call: Call, before: Entry | null): void => {
    const owner = before?.status === 'in_progress' ? owners.get(before.key) : undefined;
    if (!owner) return;
    call.settlesClaim = owner.index === call.request;
    if (!call.settlesClaim || call.name === 'delete') owner.lostBy ??= call;
  };
  const happen = (one: Happening): number => happenings.push(one) - 1;
  const lastIn = () => happenings.length - 1;
  /** Whoever polls for minutes does not fill the trace with it. */
  const told = (call: Call, run: Run) =>
    run.calls.length <= callsTold || !(call.name === 'get' || call.name === 'sleep');
  const unwritten = new Map<number, Unwritten>();
  /** A step of a long poll: the event before it stands for it. Nobody misses a sleep. */
  const passOver = ({ name }: Call, gets: 0 | 1): number => {
    if (name === 'sleep') return lastIn();
    const sofar = unwritten.get(happenings.length) ?? { events: 0, gets: 0 };
    unwritten.set(happenings.length, { events: sofar.events + 1, gets: sofar.gets + gets });
    return lastIn();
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
        wrote: false,
        moved: null,
        rival: isCreate ? (creates.find((other) => runs[other.request]!.payment === key) ?? null) : null,
        known: isCreate ? knownFor(key, at) : null,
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
      call.effectIn = run.lastIn = told(call, run)
        ? happen({ kind: 'effect', at, call, entries: store.entries(at), moves, failed })
        : passOver(call, 1);
    },
    inserted: (_call, key, at) => void insertedAt.set(key, at),

    wrote(call, before, entry) {
      call.wrote = true;
      if (!entry) return;
      const { key } = entry;
      const run = runs[call.request]!;
      const { response } = entry;
      const completed = entry.status === 'completed';
      replace(call, before);
      call.settlesClaim &&= completed || response !== null;
      call.reopens = isTransient(before?.response ?? null);
      owners.set(key, run);
      const stays = completed && !isTransient(response);
      // Nobody has a failure to store before there was a charge.
      call.completes = before?.status !== 'completed' && (stays || (completed && before === null));

      const was = kept.get(key);
      const valid = was !== undefined && happenings[call.effectIn!]!.at < was.until ? was : null;
      // Who completes a record in two steps adds the answer to his own.
      const adds = valid !== null && valid.response === null && valid.by === run && completed;
      if (valid && !adds && !(completed && sameAnswer(response, valid.response)))
        overwrites.push({ call, was: valid, words: wordsFor(entry) });
      if (!stays || (valid && !adds)) return;
      const event = call.effectIn!;
      const until = Math.min(entry.expiresAt, (insertedAt.get(key) ?? 0) + dayMs);
      kept.set(key, { response, event, by: run, until });
      const payment = run.payment;
      if (response && isFinal(response) && payment !== null && !finals.has(payment))
        finals.set(payment, { response, event, expiresAt: entry.expiresAt });
    },

    deleted(call, before, at) {
      replace(call, before);
      if (!before) return;
      call.wrote = true;
      owners.delete(before.key);
      const was = kept.get(before.key);
      if (!was || at >= was.until) return;
      overwrites.push({ call, was, words: 'deleted it' });
      kept.delete(before.key);
    },

    settled(call, outcome, at) {
      call.outcome = outcome;
      call.settledAt = at;
      const run = runs[call.request]!;
      if (outcome.kind === 'answered' && outcome.value === yes && call.name !== 'create') claimants.add(run);
      call.settledIn = run.lastIn = told(call, run) ? happen({ kind: 'settled', at, call }) : passOver(call, 0);
    },
    kill(run, call, at, lost) {
      run.end = { kind: 'killed' };
      run.endedAt = at;
      run.endedIn = run.lastIn = happen({ kind: 'killed', at, call, lost });
    },
    end(run, end, at) {
      run.end = end;
      run.storeFailedInTime = run.storeFailed;
      run.endedAt = at;
      run.endedIn = run.lastIn = happen({ kind: 'end', at, run });
    },
    printed(run, text) {
      // Of a long poll the steps are not written down: what they print belongs to the last that was.
      const event = happenings.findLast((one) =>
        'run' in one ? one.run === run : one.kind === 'settled' && one.call.request === run.index,
      );
      if (event && text !== '') printed.set(event, [printed.get(event), text].filter(Boolean).join('\n'));
    },
    forgottenAt: () => Math.max(0, ...[...insertedAt.values()].map((at) => at + dayMs)),
    history: (ledger) => ({ schedule, runs, calls, ledger, overwrites, happenings, unwritten, printed }),
  };
}

const sameAnswer = (one: StoredResponse | null, other: StoredResponse | null): boolean =>
  one === null || other === null ? one === other : sameResponse(one, other);

/** What a request did to a completed record, in words that complete "request B …". */
function wordsFor({ status, response }: Entry): string {
  if (status === 'in_progress') return 'set it back to in_progress';
  return response ? `overwrote its response with status ${response.status}` : 'removed its response';
}

/** Calls of one handler that are all written down. */
const callsTold = 12;

const yes = '{"value":true}';

const placeOf = (name: Call['name']): string => (name === 'create' || name === 'sleep' ? name : 'store');
