/** Makes a program in any language look to a suite like a JavaScript module. */
import type { CrashSite, OwnField, Position } from '#contract/judge/judge-session.ts';
import type { Facade } from '#contract/judge/program-protocol.ts';
import { directMicrotasks } from './direct-promise.ts';
import { Fault, type Followed, type Host, Life, type Watch } from './life.ts';

export interface FacadeModule {
  /** The contract's exports, for one module instance. A verdict calls each function by its name here. */
  instantiate(): Record<string, unknown>;
  /** Called before each execution. Every life has ended by then. */
  restart?(): void;
  /** See `Program.release`. */
  release?(environment: object): void;
  /** The fields of the program's object for which this one stands in. The engine knows what was handed over. */
  fieldsOf?(standIn: object): OwnField[] | undefined;
}

/** Starts a life. */
export type Launch = (host: Host) => Life;
/** Reports a failure that no caller can be given. It counts as JavaScript's unhandled rejection does. */
export type Escape = (thrown: unknown) => void;

/** `open` is called once per submission. */
export const defineFacade = (open: (launch: Launch, escape: Escape) => FacadeModule): Facade => ({
  programOf(transport, realm, watchAll) {
    const watch: Watch = {
      isRun: watchAll,
      on: watchAll,
      line: undefined,
      lines: new WeakMap(),
      callingLine: undefined,
      followed: undefined,
      noteChange: (message) => realm.noteChange?.(message),
    };
    const callingLines = new WeakMap<object, number>();
    let escaped: { thrown: unknown } | undefined;
    const module = open(
      (host) => new Life(transport, watch, host),
      (thrown) => void (escaped ??= { thrown }),
    );
    const positionOf = (seen: unknown): Position | undefined => {
      const line = (seen instanceof Fault ? seen.line : undefined) ?? watch.lines.get(seen as object);
      return line === undefined ? undefined : { line, column: 1 };
    };
    const describe = (thrown: unknown): CrashSite => ({
      error: thrown instanceof Fault ? thrown.message : realm.describe(thrown).error,
      ...positionOf(thrown),
    });
    // The realm's own reader would show the stand-in's fields.
    const { fieldsOf: _, ...shared } = realm;
    return {
      ...shared,
      promising: false,
      microtasks: directMicrotasks,
      instantiate: () => module.instantiate(),
      // The program has no frames on this stack, so its `line` call stands in for them.
      Error: function (this: object) {
        if (watch.line !== undefined) watch.lines.set(this, watch.line);
        if (watch.callingLine !== undefined) callingLines.set(this, watch.callingLine);
        if (watch.followed?.latest) watch.followed.lives.set(this, watch.followed.latest);
      } as unknown as ErrorConstructor,
      describe,
      escaped() {
        const found = escaped;
        escaped = undefined;
        return found && { error: describe(found.thrown).error, thrown: found.thrown };
      },
      release: (environment) => module.release?.(environment),
      ...(transport.readsFields && { fieldsOf: (standIn: object) => module.fieldsOf?.(standIn) }),
      locate: (seen) =>
        typeof seen === 'function' && seen.name !== ''
          ? { line: 1, column: 1, ...positionOf(seen), within: seen.name }
          : positionOf(seen),
      locateCall(error) {
        const line = callingLines.get(error as object);
        return line === undefined ? undefined : { line, column: 1 };
      },
      followWaits() {
        const { lives }: Followed = (watch.followed = { lives: new Map() });
        return (node, seen) => (lives.get(node) ?? lives.get(seen))?.blocked();
      },
      listen(on) {
        watch.on = on || watchAll;
        if (!on) watch.followed = undefined;
        realm.listen(on);
      },
      reseed(seed) {
        escaped = undefined;
        transport.restart(seed);
        module.restart?.();
        realm.reseed(seed);
      },
    };
  },
});
