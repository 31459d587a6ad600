/** A schedule of payments, as data: which requests arrive when, which handler moves next, and what goes wrong. */
import { dayMs, minuteMs } from '#contract/time-units.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';

/** The usual start of virtual time. It differs from the time at which the realm's `Date` is frozen. */
export const epochMs = 1_771_000_000_000;
/** A key lives for a day. It may live this much longer in a real store, where handlers work out its time to live. */
export const toleranceMs = 600_000;
/** A key lives at least this long: a handler may count its day from the request's arrival, rounded down to a second. */
export const keptMs = dayMs - 1_000;
/** A claim older than this counts as abandoned. */
export const staleMs = 120_000;
/** Every store and charge call settles within this time. */
export const callMsMax = 30_000;
/** A request without a response after this long counts as unanswered. */
export const answerMsMax = 600_000;
/** For a row of the failure-mode table, a second request that takes longer than this has no response. */
export const retryMsMax = minuteMs;

/** When a request arrives, relative to the earlier ones. */
export type Arrival =
  /** At the same instant as the previous request. */
  | { kind: 'together' }
  /** As soon as the previous request is waiting for `create`, or has ended without calling it. */
  | { kind: 'during-charge' }
  /** `ms` after the previous request arrived, regardless of its progress. */
  | { kind: 'later'; ms: number }
  /** `ms` after all earlier requests have ended: answered, killed or given up. */
  | { kind: 'after'; ms: number }
  /** `ms` after the store and the processor have forgotten all earlier requests. Default: a minute. */
  | { kind: 'forgotten'; ms?: number }
  /** Just over a day and the tolerance after the free key was claimed. Later writes do not delay it. */
  | { kind: 'overdue' };

export interface RequestPlan {
  arrives: Arrival;
  /** The Idempotency-Key's value, or null if the header is missing. */
  key: string | null;
  /** An index into the keys of clashing-keys.ts, which come in pairs. If there is such a key, it replaces `key`. */
  clash?: number;
  /** An index into `bodies`. */
  body: number;
  /** Whether the body's members are in a different order than usual. */
  reordered: boolean;
  /** Whether it passes through a proxy that adds its own headers. */
  proxied: boolean;
  /** Whether its answer is lost on the way to the client. */
  lost: boolean;
}

export type ChargeFailure = 'CARD_DECLINED' | 'CHARGE_UNAVAILABLE' | 'CHARGE_TIMEOUT';

/** `turned-away`: the store says that it did nothing. `unheard`: the call takes effect, but its answer is lost. */
export type StoreFailure = 'turned-away' | 'unheard';

/** What only some stores do. */
export type OwnTrouble =
  /** Just after the call has taken effect, up to `writes` of the latest writes are undone. */
  | { kind: 'failover'; request: number; on: 'store' | 'charge'; nth: number; writes: number }
  /** The write takes effect unheard, and the client's second attempt arrives `ms` later. */
  | { kind: 'sent-twice'; request: number; nth: number; ms: number }
  /** Every read that may be stale misses up to `writes` of the latest writes. */
  | { kind: 'stale-reads'; writes: number }
  /** Expired items are deleted at once, instead of as late as possible. */
  | { kind: 'prompt-deletion' };

/** One thing that goes wrong. It hits the `nth` call of that kind by request number `request`, both counted from 0. */
export type Trouble =
  | OwnTrouble
  /** The store call rejects. By default it is lost on its way, and has no effect. */
  | { kind: 'store-fails'; request: number; nth: number; how?: StoreFailure }
  /** The charge call rejects. With `applied`, the money has moved anyway. */
  | { kind: 'charge-fails'; request: number; nth: number; code: ChargeFailure; applied: boolean }
  /** The handler never resumes. With `applied`, the call that it was awaiting took effect. */
  | { kind: 'killed'; request: number; on: 'store' | 'charge' | 'sleep'; nth: number; applied: boolean }
  /**
   * Every store call fails until request number `until` arrives, either from the start or from the first successful
   * charge.
   */
  | { kind: 'store-down'; from: 'start' | 'charge'; until: number; how?: StoreFailure }
  /** Every charge fails, moving nothing, until request number `until` arrives. */
  | { kind: 'charges-down'; until: number }
  /** Every charge goes through but times out, until request number `until` arrives. */
  | { kind: 'charges-unheard'; until: number }
  /** The store call takes effect as usual, but its answer then takes `ms`, as far as the call's time limit allows. */
  | { kind: 'late-answer'; request: number; nth: number; ms: number }
  /** The call takes `ms` to take effect. */
  | { kind: 'slow'; request: number; on: 'store' | 'charge'; nth: number; ms: number };

/** A trouble that hits one call. */
export type AimedTrouble = Extract<Trouble, { nth: number }>;

/** Which of a request's calls its `nth` counts. */
export const targetOf = (trouble: AimedTrouble): 'store' | 'charge' | 'sleep' =>
  'on' in trouble ? trouble.on : trouble.kind === 'charge-fails' ? 'charge' : 'store';

export interface Schedule {
  requests: readonly RequestPlan[];
  troubles: readonly Trouble[];
  /**
   * The requests whose pending calls are carried out next, in order. A request with no pending call loses its turn.
   * After the last turn, calls go by due time.
   */
  turns: readonly number[];
  /** Whether all long waits are played out and held to their ten minutes: see durations.ts. */
  timed?: true;
  /** Replaces `epochMs`, so that the schedule plays on another date. */
  startMs?: number;
}

/** What `now()` returns as the first request arrives. */
export const startOf = ({ startMs }: Schedule): number => startMs ?? epochMs;

/** The payloads that clients send. */
export const bodies = [
  { amount: 1999, currency: 'EUR', card_token: 'tok_4242' },
  { amount: 4500, currency: 'EUR', card_token: 'tok_4242' },
  { amount: 1999, currency: 'USD', card_token: 'tok_4242' },
  { amount: 1999, currency: 'EUR', card_token: 'tok_1881' },
  // The rest are as close to the first as two different payments can be.
  { amount: 2999, currency: 'EUR', card_token: 'tok_4242' },
  { amount: 1998, currency: 'EUR', card_token: 'tok_4242' },
  { amount: 1999, currency: 'EUR', card_token: 'pm_4242' },
  { amount: 1999, currency: 'EUR', card_token: 'TOK_4242' },
] as const;

/** A request's name in messages: A, B, C … */
export const letter = (request: number): string => String.fromCharCode(65 + request);

/** An ordinary request, with optional overrides. */
export const request = (arrives: Arrival, differs: Partial<RequestPlan> = {}): RequestPlan => ({
  arrives,
  key: 'order-81',
  body: 0,
  reordered: false,
  proxied: false,
  lost: false,
  ...differs,
});

export const at0: Arrival = { kind: 'after', ms: 0 };
export const together: Arrival = { kind: 'together' };
export const duringCharge: Arrival = { kind: 'during-charge' };
export const forgotten: Arrival = { kind: 'forgotten' };
/** Arrives `ms` after the previous request arrived, even if that one is still running. */
export const later = (ms: number): Arrival => ({ kind: 'later', ms });
/** Arrives `ms` after all earlier requests have ended. */
export const after = (ms: number): Arrival => ({ kind: 'after', ms });

/** The schedule as plain decisions, enough to replay it. */
export function asData(schedule: Schedule): ScheduleEntry[] {
  return [
    ...schedule.requests.map(({ arrives, key, clash, body, reordered, proxied, lost }): ScheduleEntry => ({
      kind: 'request',
      arrives: arrives.kind,
      ...('ms' in arrives && arrives.ms !== undefined ? { ms: arrives.ms } : {}),
      ...(key === null ? {} : { key }),
      ...(clash === undefined ? {} : { clash }),
      body,
      reordered,
      ...(proxied ? { proxied } : {}),
      lost,
    })),
    ...schedule.troubles.map((trouble): ScheduleEntry => ({ ...trouble })),
    ...(schedule.turns.length > 0 ? [{ kind: 'turns', of: [...schedule.turns] }] : []),
    ...(schedule.timed ? [{ kind: 'timed' }] : []),
    ...(schedule.startMs === undefined ? [] : [{ kind: 'start', ms: schedule.startMs }]),
  ];
}
