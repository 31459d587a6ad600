/** The members of `Environment` that both variants have. */
import { described } from '#grader/sim/described.ts';
import { Misuse } from '#grader/sim/misuse.ts';
import type { Process, Timer } from '#grader/sim/service/process.ts';
import { draw } from '#grader/sim/world/draw.ts';
import type { ElectionTypes } from './coordination.ts';
import { idOf } from './schedule.ts';

/** Keeps a node's draws apart from the network's and the service's. */
const randomPlace = 2_000;

const nothing = (): undefined => undefined;

/** `own` has the variant's members. */
export function environmentOf(process: Process<ElectionTypes>, seed: number, own: object): object {
  const { client, startedAt } = process.life;
  const timers = new Map<unknown, Timer | undefined>();
  let timersSet = 0;
  let draws = 0;

  const later = (name: string, milliseconds: unknown, callback: unknown): number => {
    const id = ++timersSet;
    let action = (): unknown => (callback as () => void)();
    const fire = (): void => {
      if (!timers.delete(id)) return;
      if (name === 'setTimer') process.inspector?.runs(callback);
      process.tell(action);
    };
    timers.set(id, undefined);
    process.ask(
      () => {
        if (typeof callback !== 'function') throw new Misuse(`${name} needs a function, not ${described(callback)}.`);
        const ms = readDelay(name, milliseconds);
        action = process.census?.timer(ms, action) ?? action;
        return ms;
      },
      (ms) => timers.has(id) && timers.set(id, process.after(ms, fire, 'timer')),
    );
    return id;
  };
  return Object.freeze({
    ...own,
    id: idOf(client),
    lead: (token: unknown) => process.ask(() => readToken(token), nothing, leading),
    follow: () => process.ask(nothing, nothing, following),
    now: () => process.now - startedAt,
    sleep: (milliseconds: unknown) => new process.Promise<void>((resolve) => later('sleep', milliseconds, resolve)),
    setTimer: (milliseconds: unknown, callback: unknown) => later('setTimer', milliseconds, callback),
    clearTimer(id: unknown) {
      process.inspector?.called();
      timers.get(id)?.cancel();
      timers.delete(id);
    },
    random: () => draw(seed ^ startedAt, randomPlace + client, draws++),
  });
}

const leading = (token: number) => ({ kind: 'lead', token }) as const;
const following = () => ({ kind: 'follow' }) as const;

/** A deadline that has passed gives a negative delay, which is no mistake. */
function readDelay(name: string, milliseconds: unknown): number {
  if (typeof milliseconds === 'number' && !Number.isNaN(milliseconds)) return milliseconds;
  throw new Misuse(`${name} takes a number of milliseconds first, not ${described(milliseconds)}.`);
}

function readToken(token: unknown): number {
  if (typeof token === 'number' && Number.isFinite(token)) return token + 0;
  throw new Misuse(`lead takes a number as its token, not ${described(token)}.`);
}
