/**
 * Go's strings are bytes. One that is not UTF-8, such as a raw hash, must stay distinct from every other. So each stray
 * byte becomes a lone surrogate from U+DC80, and that becomes the byte again.
 */
const strayBase = 0xdc00;
/** By a sequence's length. */
const leastPoints = [0, 0, 0x80, 0x800, 0x10000];

/** Returns where the text ends. It takes at most three bytes per unit. */
export function writeText(bytes: Uint8Array, from: number, text: string): number {
  let at = from;
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    const point = unit < 0x80 ? unit : text.codePointAt(index)!;
    if (point < 0x80) bytes[at++] = point;
    else if (point >= strayBase + 0x80 && point <= strayBase + 0xff) bytes[at++] = point - strayBase;
    else {
      const length = point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
      if (length === 4) index++;
      bytes[at++] = (0xff00 >> length) | (point >> (6 * (length - 1)));
      for (let left = length - 2; left >= 0; left--) bytes[at++] = 0x80 | ((point >> (6 * left)) & 0x3f);
    }
  }
  return at;
}

const unitsPerCall = 4_096;

export function readText(bytes: Uint8Array, from: number, to: number): string {
  const ascii = to - from <= unitsPerCall ? asciiIn(bytes, from, to) : undefined;
  if (ascii !== undefined) return ascii;
  let text = '';
  const points: number[] = [];
  for (let at = from; at < to;) {
    const first = bytes[at]!;
    const length = Math.max(1, Math.clz32(~first << 24));
    const point = first < 0x80 ? first : at + length <= to ? pointAt(bytes, at, length) : -1;
    points.push(point < 0 ? strayBase + first : point);
    at += point < 0 ? 1 : length;
    if (points.length === unitsPerCall) text += String.fromCodePoint(...points.splice(0));
  }
  return text + String.fromCodePoint(...points);
}

/** A plain array is quicker to make and to pass than a view of the bytes. */
function asciiIn(bytes: Uint8Array, from: number, to: number): string | undefined {
  const units = new Array<number>(Math.max(0, to - from));
  for (let at = from; at < to; at++) if ((units[at - from] = bytes[at]!) >= 0x80) return undefined;
  return String.fromCharCode.apply(null, units);
}

/** Negative unless a well-formed sequence of several bytes begins there. */
function pointAt(bytes: Uint8Array, at: number, length: number): number {
  if (length < 2 || length > 4) return -1;
  let point = bytes[at]! & (0x7f >> length);
  for (let next = at + 1; next < at + length; next++) {
    if (bytes[next]! >> 6 !== 2) return -1;
    point = (point << 6) | (bytes[next]! & 0x3f);
  }
  return point < leastPoints[length]! || point > 0x10ffff || point >> 11 === 0x1b ? -1 : point;
}
