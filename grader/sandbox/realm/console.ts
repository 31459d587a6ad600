/**
 * The program's console. Grading ignores output, except in one extra execution of each counterexample that is shown. A
 * run keeps the beginning and the end. Output never ends an execution: a program that prints for ever runs out of time.
 */
import { createExcerpt, type Excerpt } from './excerpt.ts';
import { formatValue } from './format-value.ts';
import { startCapture, type Capture } from './capture.ts';

export interface Output {
  /** Discards earlier output, and keeps up to `units` UTF-16 units of later output. 0 keeps nothing. */
  keep(units: number): void;
  /** Discards earlier output, and keeps as much as before. */
  discard(): void;
  /** Closes all groups, as a new schedule begins. */
  restart(): void;
  /** The output that was kept, one line per call. */
  text(): string;
  /**
   * Starts or stops recording for `captured`. `formats`: whether objects can be inspected without the program noticing.
   */
  listen(on: boolean, formats: boolean): void;
  /** The output since the last call. Empty unless recording is on. */
  captured(): string;
  /** Calls `check` before each line is recorded. If it throws, the program gets the error. */
  beforeCapture(check: () => void): void;
}

/** Replaces the global `console`. Must run before the realm is frozen. */
export function installConsole(): Output {
  let kept: Excerpt | null = null;
  let listener: Capture | null = null;
  let keptUnits = 0;
  let indent = '';
  let check: (() => void) | undefined;

  const print = (values: readonly unknown[]): void => {
    if (listener !== null) check?.();
    // The `try` is in this very frame, so that near the end of the stack, recording cannot change whether printing
    // fails.
    if (listener !== null)
      try {
        listener.write(values, indent);
      } catch {}
    // A run is played twice, and has kept its output from the first time.
    if (kept === null || listener !== null) return;
    const text = values.map(formatValue).join(' ');
    kept.write(indent === '' ? text : indent + text.replaceAll('\n', `\n${indent}`));
  };
  const log = (...values: unknown[]): void => print(values);
  const nothing = (): void => undefined;
  const methods = {
    log,
    info: log,
    warn: log,
    error: log,
    debug: log,
    trace: log,
    dir: (value: unknown) => print([value]),
    table: (value: unknown) => print([value]),
    assert: (holds: unknown, ...values: unknown[]) => {
      if (!holds) print(['Assertion failed', ...values]);
    },
    group: (...values: unknown[]) => {
      if (values.length > 0) print(values);
      if (indent.length < 20) indent += '  ';
    },
    groupEnd: () => {
      indent = indent.slice(2);
    },
    count: nothing,
    countReset: nothing,
    time: nothing,
    timeLog: nothing,
    timeEnd: nothing,
    clear: nothing,
  };
  const console = { ...methods, groupCollapsed: methods.group };
  Object.defineProperty(globalThis, 'console', { value: console, writable: false, enumerable: false });

  const keep = (units: number): void => {
    keptUnits = units;
    kept = units > 0 ? createExcerpt(units) : null;
    indent = '';
  };
  return {
    keep,
    discard: () => keep(keptUnits),
    restart: () => void (indent = ''),
    text: () => kept?.text() ?? '',
    listen: (on, formats) => void (listener = on ? startCapture(formats) : null),
    captured: () => listener?.taken() ?? '',
    beforeCapture: (next) => void (check = next),
  };
}
