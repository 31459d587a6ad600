/**
 * Records what a submission prints during the final replay of its counterexample. It must not detect the recording or
 * end differently because of it, so formatting runs none of its code and has a very small budget.
 */
import { formatQuietly } from './format-value.ts';

/** The most UTF-16 units that are recorded between two readings. */
const unitsMax = 2_000;
/** The total budget of UTF-16 units and properties to inspect: a few milliseconds' worth. */
const workMax = 1_000_000;

export interface Capture {
  write(values: readonly unknown[], indent: string): void;
  /** The output since the last call. */
  taken(): string;
}

/** `formats`: whether objects may be inspected. */
export function startCapture(formats: boolean): Capture {
  const work = { done: 0 };
  let text = '';
  let full = false;
  const shown = (value: unknown): string =>
    formats || (typeof value !== 'object' && typeof value !== 'function') || value === null
      ? formatQuietly(value, unitsMax, work)
      : `[${typeof value}]`;
  return {
    write(values, indent) {
      if (full) return;
      full = text.length > unitsMax || work.done > workMax;
      if (full) return;
      work.done += 1;
      const line = values.slice(0, 100).map(shown).join(' ');
      text += `${indent}${indent === '' ? line : line.replaceAll('\n', `\n${indent}`)}\n`;
    },
    taken() {
      const taken = full || text.length > unitsMax + 1 ? `${text.slice(0, unitsMax)}…` : text.slice(0, -1);
      text = '';
      full = false;
      return taken;
    },
  };
}
