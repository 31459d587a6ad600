/** A request and a call as they enter the books, before anything has happened to them. */
import { readCharge } from './arguments.ts';
import type { Call, Run } from './runs.ts';
import type { RequestPlan } from './schedule.ts';
import type { Store } from './store.ts';

export const newRun = (index: number, plan: RequestPlan, epoch: number, startMs: number, at: number): Run => ({
  index,
  plan,
  epoch,
  payment: plan.key ? `${epoch} ${plan.key}` : null,
  startMs,
  arrivedAt: at,
  startedIn: -1,
  end: { kind: 'unanswered' },
  endedAt: -1,
  endedIn: -1,
  calls: [],
  creates: [],
  storeCalls: [],
  hashed: [],
  mates: [],
  lastIn: -1,
  storeFailed: false,
  storeFailedInTime: false,
  chargeFailed: false,
  polling: { sleptMs: 0, calls: 0 },
  found: null,
  lostBy: null,
});

/** `args` is the list of arguments as JSON. */
export function newCall(store: Store, id: number, run: Run, name: string, args: string, at: number): Call {
  const verb = name === 'create' ? 'charge' : name === 'sleep' ? name : store.functions[name]!.verb;
  // A poll repeats the call before the last, and so needs no second reading.
  const polled = run.calls.at(-2);
  const parsed = polled?.name === name && polled.args === args ? polled.parsed : parseArguments(store, name, args);
  return {
    id,
    request: run.index,
    name,
    verb,
    nth: -1,
    storeKey: typeof parsed === 'object' && 'key' in parsed ? parsed.key : null,
    charge: typeof parsed === 'object' && 'amount' in parsed ? parsed : null,
    args,
    parsed,
    repeats: null,
    issuedAt: at,
    issuedIn: -1,
    settledAt: null,
    settledIn: -1,
    effectIn: null,
    effectAt: null,
    outcome: null,
    faulted: false,
    answerLost: false,
    slowed: false,
    isAnsweredLate: false,
    wrote: false,
    refused: false,
    before: null,
    after: null,
    seen: null,
    claims: false,
    leaves: null,
    livesMs: null,
    moved: null,
    rival: null,
    known: null,
    claimed: false,
    settlesClaim: false,
  };
}

function parseArguments(store: Store, name: string, args: string): Call['parsed'] {
  const given = JSON.parse(args) as unknown[];
  if (name === 'sleep') return typeof given[0] === 'number' && given[0] > 0 ? given[0] : 0;
  return name === 'create' ? readCharge(given[0]) : store.read(name, given);
}

/** Where a call goes. A schedule counts a request's calls to each place. */
export const placeOf = ({ verb }: Call): 'store' | 'charge' | 'sleep' =>
  verb === 'charge' || verb === 'sleep' ? verb : 'store';
