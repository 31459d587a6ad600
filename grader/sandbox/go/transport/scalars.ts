/** Writes the values of Go's that have no parts worth showing. */
import { fieldLimits } from '#contract/judge/field-limits.ts';
import { clipped } from '../../hosted-values.ts';
import type { Heap, HeapPlace } from './heap.ts';

/** A unit of UTF-16 takes at most three. */
const textBytesMax = 3 * fieldLimits.textUnitsMax;

/** Undefined for any other value. */
export function scalarAt(heap: Heap, { type, at }: HeapPlace): string | undefined {
  const { view } = heap;
  const { kind, bytes, name } = type;
  if (name === 'time.Duration') return durationOf(Number(view.getBigInt64(at, true)));
  if (name === 'time.Time') return timeAt(view, at);
  if (kind === 'bool' || name === 'atomic.Bool') return String(view.getUint8(at) !== 0);
  if (kind === 'int' || name.startsWith('atomic.Int')) return integerAt(view, at, bytes, true);
  if (kind === 'uint' || name.startsWith('atomic.Uint')) return integerAt(view, at, bytes, false);
  if (kind === 'float') return floatAt(view, at, bytes);
  if (kind === 'string')
    return clipped(JSON.stringify(heap.text(heap.word(at), Math.min(heap.word(at + 8), textBytesMax))));
  if (kind !== 'complex') return undefined;
  const imaginary = floatAt(view, at + bytes / 2, bytes / 2);
  return `(${floatAt(view, at, bytes / 2)}${/^[+-]/.test(imaginary) ? '' : '+'}${imaginary}i)`;
}

function integerAt(view: DataView, at: number, bytes: number, isSigned: boolean): string {
  if (bytes === 8) return String(isSigned ? view.getBigInt64(at, true) : view.getBigUint64(at, true));
  if (bytes === 4) return String(isSigned ? view.getInt32(at, true) : view.getUint32(at, true));
  if (bytes === 2) return String(isSigned ? view.getInt16(at, true) : view.getUint16(at, true));
  return String(isSigned ? view.getInt8(at) : view.getUint8(at));
}

function floatAt(view: DataView, at: number, bytes: number): string {
  const value = bytes === 8 ? view.getFloat64(at, true) : Number(view.getFloat32(at, true).toPrecision(7));
  return Math.abs(value) === Infinity ? `${value > 0 ? '+' : '-'}Inf` : String(value);
}

const units = [
  ['s', 1e9],
  ['ms', 1e6],
  ['µs', 1e3],
  ['ns', 1],
] as const;

function durationOf(nanos: number): string {
  const [unit, size] = units.find(([, least]) => Math.abs(nanos) >= least) ?? units[0];
  return `${nanos / size}${unit}`;
}

/** Only the time of day, because every execution is short. Both of Go's ways to count seconds begin at midnight. */
function timeAt(view: DataView, at: number): string {
  const wall = view.getBigUint64(at, true);
  const seconds = wall >> 63n ? BigInt.asUintN(33, wall >> 30n) : view.getBigInt64(at + 8, true);
  if (wall === 0n && seconds === 0n) return 'time.Time{}';
  const ofDay = Number(((seconds % 86_400n) + 86_400n) % 86_400n);
  const padded = (value: number, digits: number): string => String(Math.floor(value)).padStart(digits, '0');
  const clock = [ofDay / 3_600, (ofDay / 60) % 60, ofDay % 60].map((part) => padded(part, 2)).join(':');
  return `${clock}.${padded(Number(BigInt.asUintN(30, wall)) / 1e6, 3)}`;
}
