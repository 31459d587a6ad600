/**
 * Copies the judge's values into the realm in which this module was evaluated. The submission then holds no object of
 * the judge's realm, which outlives it, and `peers instanceof Array` is true as it is in a fresh isolate.
 */
import type { HandOver } from '#contract/judge/judge-session.ts';

type Call = (first: unknown, second: unknown) => unknown;

/**
 * Sets `alarm.threw` when a judge function throws into the submission. It is a flag because a call could overflow the
 * stack.
 */
export function createHandOver(alarm: { threw: boolean }): HandOver {
  const copy = (value: unknown): unknown => {
    if (typeof value === 'function') return wrap(value as Call);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) {
      const list: unknown[] = [];
      for (let index = 0; index < value.length; index++) {
        const entry: unknown = value[index];
        list.push(typeof entry === 'number' ? entry : copy(entry));
      }
      return list;
    }
    const fields: Record<string, unknown> = {};
    for (const key in value) {
      const part = (value as Record<string, unknown>)[key];
      fields[key] = typeof part === 'object' || typeof part === 'function' ? copy(part) : part;
    }
    return fields;
  };
  const wrap = (call: Call): Call => {
    if (call.length > 2) throw new RangeError(`${call.name} takes more than two arguments and cannot be handed over`);
    const wrapped: Call = (first, second) => {
      try {
        const result = call(first, second);
        return typeof result === 'number' || result === undefined ? result : copy(result);
      } catch (thrown) {
        alarm.threw = true;
        throw thrown;
      }
    };
    return Object.defineProperties(wrapped, { length: { value: call.length }, name: { value: call.name } });
  };
  return copy as HandOver;
}
