/**
 * The files of the editor's TypeScript that describe the sandbox's ECMAScript. Its worker needs their full names, and
 * would take a bare 'es2024' for JavaScript.
 */
export const sandboxLibraries = [
  'es2024',
  'esnext.array',
  'esnext.collection',
  'esnext.iterator',
  'esnext.promise',
].map((name) => `lib.${name}.d.ts`);

/** The types of the sandbox's globals beyond ECMAScript. It has no DOM and no Node APIs. */
export const sandboxGlobals = `interface Console {
  /** Printed next to the verdict or run, with its line number. */
  log(...values: unknown[]): void;
  info(...values: unknown[]): void;
  warn(...values: unknown[]): void;
  error(...values: unknown[]): void;
  debug(...values: unknown[]): void;
}
declare const console: Console;
declare function structuredClone<Value>(value: Value): Value;
declare function queueMicrotask(callback: () => void): void;

declare class DOMException extends Error {
  static readonly ABORT_ERR: 20;
  static readonly TIMEOUT_ERR: 23;
  constructor(message?: string, name?: string | { name?: string; cause?: unknown });
  readonly code: number;
}
interface AbortEvent {
  readonly type: 'abort';
  readonly target: AbortSignal;
  readonly currentTarget: AbortSignal | null;
  stopImmediatePropagation(): void;
}
type AbortListener = ((this: AbortSignal, event: AbortEvent) => unknown) | { handleEvent(event: AbortEvent): unknown };
/** It has no timeout(). Wait on the environment's clock, and then call a controller's abort(). */
declare class AbortSignal {
  private constructor();
  static abort(reason?: unknown): AbortSignal;
  static any(signals: Iterable<AbortSignal>): AbortSignal;
  readonly aborted: boolean;
  readonly reason: any;
  onabort: ((this: AbortSignal, event: AbortEvent) => unknown) | null;
  throwIfAborted(): void;
  addEventListener(
    type: 'abort',
    listener: AbortListener,
    options?: boolean | { capture?: boolean; once?: boolean; passive?: boolean; signal?: AbortSignal },
  ): void;
  removeEventListener(type: 'abort', listener: AbortListener, options?: boolean | { capture?: boolean }): void;
}
declare class AbortController {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}
`;
