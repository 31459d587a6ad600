/** A call to the table, with its condition. The arguments may be any JSON. */
import { valueInShort } from '#content/families/payments/words/own-format/entries.ts';
import type { CallWords } from '#content/families/payments/words/store-words.ts';
import { clip, inLine, member } from '#content/words/reading.ts';
import { spelt } from '#content/words/spelling.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';

export function command({ type = 'a call', body }: TraceMessage, trace: Trace): CallWords {
  const name = spelt(trace, inLine(type, 10));
  const names = { name, listed: name, brief: name };
  const options = member(body, 'options');
  if (type === 'getItem')
    return member(options, 'consistentRead') === true
      ? { ...names, label: `${name}, consistent`, detail: '(consistent)' }
      : { ...names, label: name, detail: '(may be stale)' };
  const condition = member(options, 'condition');
  if (condition === undefined) return { ...names, label: name, detail: '(no condition)' };
  const detail = `if ${clip(conditionInWords(condition, 0), 140)}`;
  const whole = `${name} ${detail}`;
  // A label ends after its last whole word.
  return { ...names, detail, label: whole.length > 24 ? `${whole.slice(0, whole.lastIndexOf(' ', 22))} …` : whole };
}

/** No more than this fits into a table's cell. */
const depthMax = 4;
const partsMax = 20;

/** "no pk or expiresAt <= 1700000000". */
function conditionInWords(condition: unknown, depth: number): string {
  if (depth > depthMax) return '…';
  const part = (name: string) => member(condition, name);
  for (const word of ['and', 'or']) {
    const parts = part(word);
    if (!Array.isArray(parts)) continue;
    const text = parts
      .slice(0, partsMax)
      .map((one) => conditionInWords(one, depth + 1))
      .join(` ${word} `);
    return depth > 0 ? `(${text})` : text;
  }
  if (part('not') !== undefined) return `not ${conditionInWords(part('not'), depth + 1)}`;
  if (part('attributeExists') !== undefined) return `has ${inLine(part('attributeExists'), 20)}`;
  if (part('attributeNotExists') !== undefined) return `no ${inLine(part('attributeNotExists'), 20)}`;
  if (part('attribute') === undefined) return inLine(condition, 40);
  const value = valueInShort(JSON.stringify(part('value')) ?? 'undefined', 20);
  return `${inLine(part('attribute'), 20)} ${inLine(part('is'), 4)} ${value}`;
}
