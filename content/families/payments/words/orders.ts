/** Describes a request's order in two short lines. For a later request, it says what differs from an earlier one. */
import { inLine } from '#content/words/reading.ts';
import { inMoney, moneyOf } from './money.ts';
import type { PaymentsScene } from './scene.ts';

/** Letters that look like others: accents that stand alone, and the wide forms of East Asian type. */
const lookalikes = /[\p{M}\uff00-\uffef]/gu;

/**
 * A key in at most `most` characters. Long ones keep both ends, as keys that differ may do so in the last character
 * only.
 */
export function keyInShort(key: unknown, most: number): string {
  if (typeof key !== 'string') return 'no key';
  if (key === '') return 'an empty key';
  const text = inLine(
    key.replace(lookalikes, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`),
    300,
  );
  if (text.length <= most) return text;
  const end = Math.floor((most - 1) / 2);
  return `${text.slice(0, most - 1 - end)}…${text.slice(-end)}`.toWellFormed();
}

interface Order {
  label: readonly string[];
  brief: string;
}

const order = (brief: string, ...label: string[]): Order => ({ label, brief });

export function orderInWords({ trace, starts }: PaymentsScene, index: number): Order {
  const { state } = trace.events[index]!;
  const money = moneyOf(state.amount);
  const amount = money ? inMoney(money) : inLine(state.amount, 20);
  const earlier = starts.filter((start) => start < index).map((start) => trace.events[start]!.state);
  const same = earlier.find((one) => one.key === state.key);
  if (!same) {
    const key = keyInShort(state.key, earlier.length === 0 ? 19 : 9);
    if (earlier.length > 0) return order('another key', `another key: ${key},`, amount);
    // An amount alone would read as a charge.
    const brief = `order ${amount}`;
    const named = typeof state.key === 'string' && state.key !== '' ? `key ${key}` : key;
    return named.length + amount.length < 22 ? order(brief, `${named}, ${amount}`) : order(brief, `${named},`, amount);
  }
  if (same.amount !== state.amount) return order(amount, 'the same key,', `but ${amount}`);
  if (same.card !== state.card) return order('another card', 'the same key,', 'but another card');
  if (state.members !== undefined) return order('sent again', 'same request again,', 'fields reordered');
  if (state.headers !== undefined) return order('sent again', 'same request again', 'with different headers');
  return order('sent again', 'same request again');
}
