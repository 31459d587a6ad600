/** A transport to a JavaScript solution in this process, whose frames a test may change on their way. */
import { join } from 'node:path';
import { createContext, Script } from 'node:vm';
import { buildSync } from 'esbuild';
import type { Frame, Listener, Transport } from '#contract/judge/program-protocol.ts';
import type { Send } from './remote-environment.ts';
import type { RemoteSolution } from './remote-solution.ts';

/** Sees one life. */
export interface Tap {
  event?(event: Frame): void;
  /** Returns what the judge gets in the call's place. */
  call?(call: Frame): readonly Frame[];
  close?(): void;
}

/** All lives share one instance of the module in `file`, so it must keep nothing in its variables. */
export function transportsTo(file: string): (tapLife: () => Tap) => Transport {
  const contents = `import * as solution from ${JSON.stringify(file)};
    import { RemoteSolution } from ${JSON.stringify(join(import.meta.dirname, 'remote-solution.ts'))};
    globalThis.start = (send) => new RemoteSolution(solution, send);`;
  const { outputFiles } = buildSync({ stdin: { contents, resolveDir: '/' }, bundle: true, write: false });
  // A turn is synchronous, so the solution needs microtasks of its own. They run after each script.
  const context = createContext({}, { microtaskMode: 'afterEvaluate' });
  new Script(outputFiles[0]!.text).runInContext(context);
  const start = context['start'] as (send: Send) => RemoteSolution;
  const runMicrotasks = new Script('');

  function channelFor(listener: Listener, tap: Tap) {
    /** The first error of the listener's ends the event. The solution must not catch it. */
    let error: { thrown: unknown } | undefined;
    const solution = start((...frame) => {
      if (error) return undefined;
      try {
        return (tap.call?.(frame as Frame) ?? [frame as Frame]).map((call) => listener(call)).at(-1);
      } catch (thrown) {
        error = { thrown };
        return undefined;
      }
    });
    return {
      turn(event: Frame): void {
        tap.event?.(event);
        solution.hear(event);
        runMicrotasks.runInContext(context);
        solution.finish();
        const failure = error;
        error = undefined;
        if (failure) throw failure.thrown;
      },
      close: () => tap.close?.(),
    };
  }

  return (tapLife) => ({
    load: () => undefined,
    open: (listener) => channelFor(listener, tapLife()),
    restart: () => undefined,
    collapse: () => undefined,
    findSharing: () => undefined,
  });
}
