/** The smallest service that has everything: a counter that forgets after a second, and tells its watchers. */
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { Misuse } from '../../misuse.ts';
import type { Fate } from '../network.ts';
import type { Process } from '../process.ts';
import type { ServiceOf, Types } from '../service.ts';
import { World } from '../world.ts';

interface Counter extends Types {
  state: { count: number; endsAt: number; watchers: readonly number[] };
  call: number | 'watch';
  answer: number;
  notice: number;
}

const changed = (state: Counter['state']) => ({
  state,
  notices: state.watchers.map((line) => ({ line, notice: state.count })),
});

const service: ServiceOf<Counter> = {
  apply: (state, call, { now, line }) =>
    call === 'watch'
      ? { state: { ...state, watchers: [...state.watchers, line] }, answer: state.count }
      : { ...changed({ ...state, count: state.count + call, endsAt: now + 1_000 }), answer: state.count + call },
  expiresAt: ({ endsAt }) => endsAt,
  expire: (state) => changed({ ...state, count: 0, endsAt: Infinity }),
  hangUp: (state, line) => ({ ...state, watchers: state.watchers.filter((one) => one !== line) }),
};

function libraryOf(world: World<Counter>, process: Process<Counter>, heard: string[]) {
  const note = (what: unknown): void => void heard.push(`${process.life.client} at ${process.now}: ${String(what)}`);
  const read = (amount: unknown): number => {
    if (typeof amount !== 'number') throw new Misuse('add takes a number.');
    return amount;
  };
  return {
    note,
    sleep: (ms: number) => new Promise<void>((done) => process.after(ms, () => process.tell(done), 'timer')),
    add: (amount: unknown) =>
      process.request<number, number>(
        'add',
        () => read(amount),
        (call, { resolve, reject }) => {
          const line = world.open(process, { timeoutMs: 500, broken: () => reject('LOST', 'no answer') });
          line.call({ name: 'add', call, answered: (count) => (line.close(), resolve(count)) });
        },
      ),
    watch() {
      const hear = (count: number): void => process.tell(() => note(`told ${count}`));
      const line = world.open(process, { timeoutMs: 500, hear, broken: () => process.tell(() => note('broken')) });
      line.call({ name: 'watch', call: 'watch', answered: () => undefined });
    },
  };
}

export type Program = (library: ReturnType<typeof libraryOf>) => unknown;

export interface Plot {
  /** For the calls and notices, in order. */
  fates?: (Fate | undefined)[];
  prepare?(world: World<Counter>): void;
}

/** Starts each program at 0. Every message takes 10 ms. */
export async function play(programs: readonly Program[], { fates = [], prepare }: Plot = {}) {
  const heard: string[] = [];
  const world = new World<Counter>({
    service,
    state: { count: 0, endsAt: Infinity, watchers: [] },
    seed: 1,
    latencyMs: [10, 10],
    programs: subjectOf(inProcessProgram('')),
    fateOf: () => fates.shift(),
    afterTurn: () => undefined,
  });
  for (const [client, program] of programs.entries())
    world.start(client, (process) => process.tell(() => void program(libraryOf(world, process, heard))));
  prepare?.(world);
  const { events, outages } = await inTime(world.run(), { hearsRejections: true });
  const counts = events.flatMap((event) => ('state' in event ? [event.state.count] : []));
  return { heard, counts, events, outages };
}
