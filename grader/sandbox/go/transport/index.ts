/** Go's transport: every life has an instance of its own. Bundled into a script that runs in the isolate. */
import { type Channel, type Collapse, type Frame, lineIn, type Listener } from '#contract/judge/program-protocol.ts';
import type { OpenCompiled } from '../../admitted-program.ts';
import { ownName } from '../own-name.ts';
import { FieldReader } from './fields.ts';
import { HastyTimers } from './hasty-timers.ts';
import type { Instance } from './instance.ts';
import { type Instances, startInstances } from './instances.ts';
import { Reader, Writer } from './slots.ts';
import { stuckIn } from './stuck.ts';
import { type Wait, waitsIn } from './waits.ts';

/** As many frames as runtime/dojo_lines.go reads. */
Error.stackTraceLimit = 48;

const closed = { thrown: new Error('This life has ended') };

const openTransport: OpenCompiled = ({ bytes, limits }) => {
  const writer = new Writer();
  const hastyTimers = new HastyTimers();
  let collapse: Collapse | undefined;
  let instances: Instances;
  let fieldReader: FieldReader | undefined;
  let timerLine = 0;
  let imports = 0;
  /** Each execution gets a new set. V8 would otherwise keep old members alive until its next full collection. */
  let open = new Set<Channel>();

  const outOfMemory = (): never => {
    // Otherwise the shrinker would fill the memory again and again.
    collapse ??= { kind: 'exhausted', resource: 'memory', limit: limits.lifeMib };
    throw new Error('Out of memory');
  };

  /** `index` counts the module's imports too, as V8 does. */
  const functionAt = (index: number): { name: string; line: number } | undefined => {
    const instance = instances.take();
    const [name, line] = instance.ask(() => instance.exports.function(index - imports)) as [string, number];
    instances.giveBack(instance);
    return line > 0 ? { name: ownName(name), line } : undefined;
  };

  /** V8's stack may end before Go's. The verdict must be the one that runtime/dojo_death.go gives. */
  const overflow = (instance: Instance, { stack = '' }: RangeError): never => {
    const indices = new Set(Array.from(stack.matchAll(/wasm-function\[(\d+)\]/g), ([, index]) => Number(index)));
    const lines = [...indices].flatMap((index) => functionAt(index)?.line ?? []);
    return instance.fail('fatal error: stack overflow', lines.length > 0 ? Math.min(...lines) : 0);
  };

  const channelTo = (listener: Listener): Channel => {
    const instance = instances.take();
    /** An error unwinds Go's runtime in mid-step, so the life can have no further event. */
    let end: { thrown: unknown } | undefined;
    const enter = (event: Frame): void => {
      timerLine = 0;
      if (event[0] === 'start') instance.serve(listener, event[4] === true);
      try {
        instance.exports.turn(writer.hold(event));
      } catch (thrown) {
        if (thrown instanceof RangeError) overflow(instance, thrown);
        if (thrown instanceof WebAssembly.RuntimeError)
          instance.fail('fatal error: your program broke Go’s runtime', 0);
        throw thrown;
      }
    };
    let homes: Map<unknown, Wait> | undefined;
    const channel: Channel = {
      turn(event) {
        if (end) throw end.thrown;
        if (collapse) outOfMemory();
        try {
          enter(event);
        } catch (thrown) {
          end = { thrown };
          throw thrown;
        }
      },
      blocked() {
        if (end) return undefined;
        try {
          const now = waitsIn(instance.waits());
          homes ??= new Map();
          for (const wait of now.waits) if (!homes.has(wait.goroutine)) homes.set(wait.goroutine, wait);
          return stuckIn(now, homes);
        } catch (thrown) {
          end = { thrown };
          return undefined;
        }
      },
      fields(object) {
        fieldReader ??= new FieldReader(instances.fieldLayout);
        // A panic leaves the memory as it was, but a closed life's instance may serve another.
        return open.has(channel) ? fieldReader.read(instance.views().bytes, object) : undefined;
      },
      timerLine: () => lineIn(timerLine),
      close() {
        if (!open.delete(channel)) return;
        end ??= closed;
        instances.giveBack(instance);
      },
    };
    open.add(channel);
    return channel;
  };

  return {
    readsFields: true,
    // The compiler has checked the exports.
    load() {
      const module = new WebAssembly.Module(bytes);
      imports = WebAssembly.Module.imports(module).length;
      const timed = (line: number, nanos: number): void => {
        timerLine = line || timerLine;
        hastyTimers.note(line, nanos);
      };
      instances = startInstances({ module, reader: new Reader(), writer, outOfMemory, timed });
      return undefined;
    },
    remarks: () => hastyTimers.remarks(),
    open: channelTo,
    restart() {
      for (const channel of open) channel.close();
      open = new Set();
    },
    collapse: () => collapse,
    findSharing: () =>
      instances.areTainted() ? 'Your program changed read-only memory, which a later node could read.' : undefined,
    functionAt: (index) => JSON.stringify(functionAt(index) ?? null),
  };
};
export default openTransport;
