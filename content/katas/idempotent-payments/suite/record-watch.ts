/**
 * The part of the books that follows the store's records: who owns each, which are final, and which were wrongly
 * overwritten.
 */
import { isFinal, isTransient, sameResponse, type Entry, type StoredResponse } from './store.ts';
import type { Call, Completion, FinalAnswer, Happening, Overwrite, Run } from './history.ts';
import { dayMs } from './schedule.ts';

export interface RecordWatch {
  inserted(call: Call, key: string, at: number): void;
  /** The call changed the record under its key from `before` to `entry`. */
  wrote(call: Call, before: Entry | null, entry: Entry | null): void;
  deleted(call: Call, before: Entry | null, at: number): void;
  /** When every key that was ever inserted is past its 24 hours. */
  forgottenAt(): number;
  /** The final response that is stored for a payment at that time, if any. */
  knownFor(payment: string, at: number): FinalAnswer | null;
  overwrites: readonly Overwrite[];
}

/**
 * Watches one execution. `runs` and `happenings` are the books' own lists, which keep growing. Marks calls and runs in
 * place.
 */
export function watchRecords(runs: readonly Run[], happenings: readonly Happening[]): RecordWatch {
  const overwrites: Overwrite[] = [];
  /** By payment: the first final answer stored for it. */
  const finals = new Map<string, FinalAnswer & { expiresAt: number }>();
  /** By store key: how its record was completed, by which request, and until when it must stay that way. */
  const kept = new Map<string, Completion & { by: Run; until: number }>();
  /** By store key: the request that owns the record. */
  const owners = new Map<string, Run>();
  const insertedAt = new Map<string, number>();

  /**
   * A response counts as unknown once the handler's own time to live has expired. Another rule reports early expiry.
   */
  const knownFor = (payment: string, at: number): FinalAnswer | null => {
    const final = finals.get(payment);
    return final && at < final.expiresAt ? final : null;
  };
  /** Notes whose claim the call changes or deletes. */
  const replace = (call: Call, before: Entry | null): void => {
    const owner = before?.status === 'in_progress' ? owners.get(before.key) : undefined;
    if (!owner) return;
    call.settlesClaim = owner.index === call.request;
    if (!call.settlesClaim || call.name === 'delete') owner.lostBy ??= call;
  };

  return {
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
      // A record that is inserted as completed counts even with a transient failure, because no failure can precede the
      // charge.
      call.completes = before?.status !== 'completed' && (stays || (completed && before === null));

      const was = kept.get(key);
      const valid = was !== undefined && happenings[call.effectIn!]!.at < was.until ? was : null;
      // A handler may complete its own record in two steps, and add the response in the second.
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

    forgottenAt: () => Math.max(0, ...[...insertedAt.values()].map((at) => at + dayMs)),
    knownFor,
    overwrites,
  };
}

const sameAnswer = (one: StoredResponse | null, other: StoredResponse | null): boolean =>
  one === null || other === null ? one === other : sameResponse(one, other);

/** What a request did to a completed record, in words that complete "request B …". */
function wordsFor({ status, response }: Entry): string {
  if (status === 'in_progress') return 'set it back to in_progress';
  return response ? `overwrote its response with status ${response.status}` : 'removed its response';
}
