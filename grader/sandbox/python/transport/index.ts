/** Python's transport: all lives share one interpreter. Bundled into a script of its own, which runs in the isolate. */
import type { Blocked, LocatedRemark, Missed, OwnField } from '#contract/judge/judge-session.ts';
import { type Frame, type Listener, type Refusal, stuckAfterMs, type Value } from '#contract/judge/program-protocol.ts';
import type { OpenTransport } from '../../admitted-program.ts';
import { readImage } from './image.ts';
import { runtime, startInterpreter } from './interpreter.ts';
import { fieldsIn, writerLimits } from './read-fields.ts';
import { type Recorder, Replays } from './replays.ts';

const sharing =
  'Your code keeps state outside its own module, where another node or an earlier execution can reach it: run alone, a node answered the same events differently. Keep all state in your own objects.';

const remarksMax = 3;

const ignore: Listener = () => undefined;

const openTransport: OpenTransport = ({ module, image, source, own, limits }) => {
  // The other half is for the judge, the image and the engine's compilers.
  const interpreter = startInterpreter(module, readImage(image), limits.memoryMib / 2);
  const replays = new Replays(limits.isolatedReplays);
  let loading: Frame;
  let lives = 0;
  const alive = new Map<number, Recorder>();
  const command = (frame: Frame, listener = ignore): void => {
    if (!interpreter.collapse()) interpreter.enter(runtime, frame, listener);
  };
  const missed = (): Missed[] => {
    const found: Missed[] = [];
    command(['missed', 0], (call) => void found.push(missedOf(call)));
    return found;
  };
  return {
    readsFields: true,
    load(exports) {
      let refusal: Refusal | undefined;
      loading = ['load', 0, source, Object.entries(exports), ...own];
      interpreter.enter(runtime, loading, (call) => {
        // A module that raises will do so again in its first life, which reports it.
        if (call[0] === 'refused') refusal ??= refusalOf(call);
        return undefined;
      });
      return refusal;
    },
    remarks() {
      const remarks: LocatedRemark[] = [];
      command(['remarks', 0], (call) => {
        if (call[0] === 'remark' && remarks.length < remarksMax) remarks.push(remarkOf(call));
        return undefined;
      });
      return [...missed().map(({ error, line }) => ({ message: error, line })), ...remarks];
    },
    missed,
    open(listener, clusterSize = 1) {
      const life = lives++;
      alive.set(life, replays.open(life, clusterSize));
      return {
        turn(event) {
          const record = alive.get(life);
          if (!record) throw new Error('This life has ended');
          interpreter.enter(life, event, record(event, listener));
        },
        blocked() {
          let blocked: Blocked | undefined;
          if (alive.has(life)) command(['wait', 0, life], (call) => void (blocked ??= blockedOf(call)));
          return blocked;
        },
        // A command is no event, so no replay includes it.
        fields(object) {
          let fields: OwnField[] | undefined;
          if (alive.has(life))
            command(['fields', 0, life, object, ...writerLimits], (call) => void (fields ??= fieldsIn(call)));
          return fields;
        },
        close() {
          if (alive.delete(life)) command(['end', 0, life]);
        },
      };
    },
    restart(seed) {
      command(['restart', 0, ...alive.keys()]);
      alive.clear();
      replays.begin(seed);
    },
    sampleStack: () => interpreter.sampleStack(),
    collapse: () => interpreter.collapse(),
    recordedBytes: () => replays.bytes,
    findSharing(onProgress) {
      if (limits.isolatedReplays === 0) return undefined;
      // Loading again is cheaper than keeping a copy of the memory, whose size makes V8 collect garbage more often.
      interpreter.reset();
      command(loading);
      const restore = interpreter.remember();
      const prepare = (): void => {
        onProgress();
        restore();
      };
      return replays.differ(interpreter, prepare) ? sharing : undefined;
    },
  };
};
export default openTransport;

const reasons = ['syntax', 'import', 'missing-export'] as const;
const isPosition = (value: Value | undefined): value is number => Number.isSafeInteger(value) && (value as number) > 0;

const remarkOf = ([, message, line]: Frame): LocatedRemark => ({
  message: typeof message === 'string' ? message.slice(0, 200) : '',
  ...(isPosition(line) && { line, column: 1 }),
});

const blockedOf = ([, line, waitedMs]: Frame): Blocked | undefined =>
  isPosition(line) && typeof waitedMs === 'number' && waitedMs > stuckAfterMs
    ? { who: 'the handler', line, doing: 'awaiting a task that never finished' }
    : undefined;

const missedOf = ([, error, line, times, effect]: Frame): Missed => ({
  error: typeof error === 'string' ? error.slice(0, 500) : '',
  effect: effect === 'unreadable' ? effect : 'threw',
  times: typeof times === 'number' ? times : 1,
  ...(isPosition(line) && { line, column: 1 }),
});

const refusalOf = ([, reason, message, line, column]: Frame): Refusal => ({
  kind: 'refused',
  reason: reasons.find((known) => known === reason) ?? 'syntax',
  message: typeof message === 'string' ? message.slice(0, 500) : 'Your code cannot be compiled.',
  ...(isPosition(line) && { line, column: isPosition(column) ? column : 1 }),
});
