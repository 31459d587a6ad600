/** What a message or a saved state costs of a budget, which must be fair to every language. */
import { Packed } from '#contract/judge/packed.ts';
import type { Carried } from './carried.ts';

/**
 * How ../../go/write.go opens a built-in value within an interface, as in any list or object that a client sent. Other
 * languages need no such label. Its closing brace still counts, so that a choice of labels carries no data for free.
 */
const goLabel = /\{"type":"(?:u?int64|(?:\[\])?int|\[\]string|(?:\[\]|map\[string\])interface \{\})","const":/g;

/** The length of its JSON in UTF-8, without spaces or Go's labels. */
export function bytesIn(value: Carried): number {
  const text = (value instanceof Packed ? value.text : JSON.stringify(value)).replace(goLabel, '');
  let bytes = text.length;
  if (!/[\u0080-\uffff]/.test(text)) return bytes;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    // Each half of a surrogate pair takes two bytes.
    if (unit >= 0x80) bytes += unit < 0x800 || (unit >= 0xd800 && unit <= 0xdfff) ? 1 : 2;
  }
  return bytes;
}
