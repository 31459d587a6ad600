/**
 * The ledger for a store in which handlers choose their own format. A value alone tells a reader little, so this names
 * each entry by its writer and its purpose, and says what a call's result does not reveal.
 */
import { chargeIdIn } from '../conduct-watch.ts';
import { entryOf } from '../entries.ts';
import type { Failover, History } from '../history.ts';
import type { Call } from '../runs.ts';
import { letter } from '../schedule.ts';
import type { Entry } from '../store-service.ts';
import type { Bookkeeper, Ledger } from './ledger.ts';

const valueUnitsMax = 1_000;

export class OwnFormatLedger implements Bookkeeper {
  /** The call that wrote each entry's value. A later call may have changed its time to live. */
  readonly #writers = new Map<Entry, Call>();

  constructor({ happenings }: History) {
    for (const one of happenings) {
      if (one.kind !== 'effect' || !one.call.wrote || !one.call.after) continue;
      const { before, after } = one.call;
      this.#writers.set(after, before?.text === after.text ? this.#writers.get(before)! : one.call);
    }
  }

  effect({ storeKey, wrote, refused, before, after, seen, effectAt }: Call): Ledger {
    return {
      ...(wrote && { record: this.#record(storeKey!, after) }),
      ...(refused && { refused }),
      ...(seen && !wrote && { found: this.#nameOf(seen) }),
      ...(seen !== before && { stale: this.#missed(before, seen) }),
      ...(seen && seen.expiresAt <= effectAt! && { expired: true }),
    };
  }

  issued(calls: readonly Call[]): Ledger {
    return {
      ...(calls.some(({ repeats }) => repeats) && { again: true }),
      ...(calls.some(({ verb, claimed }) => verb === 'charge' && !claimed) && { unclaimed: true }),
    };
  }

  failover({ undone, entries }: Failover): Ledger {
    const keys = new Set(undone.map(({ storeKey }) => storeKey!));
    return {
      undone: undone.map(({ request, before, after, leaves }) => {
        const what = !after ? 'deletion' : before?.text === after.text ? 'new expiry' : leaves;
        return `${letter(request)}’s ${what}`;
      }),
      restored: [...keys].map((key) => this.#record(key, entryOf(entries, key))),
    };
  }

  result({ seen, after }: Call, json: string): string {
    if (json === '"OK"') return 'OK';
    if (!/^["{]/.test(json)) return json;
    // An item comes back as it is stored, and a string in quotes.
    return this.#nameOf(json.startsWith('{') && json === after?.text ? after : seen!);
  }

  /** "A’s claim". */
  #nameOf(entry: Entry): string {
    const { request, leaves } = this.#writers.get(entry)!;
    return `${letter(request)}’s ${leaves}`;
  }

  #missed(current: Entry | null, seen: Entry | null): string {
    if (!current) return 'its deletion';
    return seen && this.#nameOf(seen) === this.#nameOf(current) ? 'a later write' : this.#nameOf(current);
  }

  #record(key: string, entry: Entry | null): Ledger {
    if (!entry) return { key, gone: true };
    const { request, leaves } = this.#writers.get(entry)!;
    const { text, expiresAt, goneAt } = entry;
    return {
      key,
      status: leaves === 'claim' ? 'in_progress' : 'completed',
      by: letter(request),
      response: chargeIdIn(entry)?.slice(0, 20) ?? null,
      // JSON has no infinities, and a handler's number may overflow either way.
      expires: expiresAt === Infinity ? null : Math.max(expiresAt, Number.MIN_SAFE_INTEGER),
      ...(goneAt !== undefined && goneAt < Infinity && { deleted: goneAt }),
      value: text.length > valueUnitsMax ? `${text.slice(0, valueUnitsMax)}…` : text,
    };
  }
}
