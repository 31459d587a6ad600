/** The drill's two servers, and the waits for them. */
import type { ProcessFailure } from '../outcome.ts';
import type { Stage } from '../run-live.ts';
import type { Clock } from './clock.ts';
import { createProcessor } from './processor.ts';
import type { ServerId } from './script.ts';
import { type News, type ServerProcess, spawnServer } from './server-process.ts';

export interface Fleet {
  servers: Record<ServerId, ServerProcess>;
  failure?: ProcessFailure;
  /** The longest real time from one idle moment to the next. */
  slowestMs: number;
  /** Resolves when both servers are idle and `holds` is true. Rejects after a failure, or if the signal aborts. */
  idle(holds?: () => boolean): Promise<void>;
  restart(id: ServerId): Promise<void>;
  remove(): Promise<unknown>;
}

/** A server that neither gets on nor exceeds a limit for two minutes has been stopped from outside. */
const glances = { most: 1_200, pauseMs: 100 };

export function startFleet(stage: Stage, clock: Clock): Fleet {
  let wake = (): void => {};
  let glance = 0;
  let idleAt = Date.now();
  const glancing = setInterval(() => (glance++, wake()), glances.pauseMs);

  function onNews(news: News): void {
    if (news.kind === 'failure') fleet.failure ??= news.failure;
    wake();
  }

  const surroundings = { ...stage, clock, processor: createProcessor(), onNews };
  const fleet: Fleet = {
    servers: { s1: spawnServer('s1', surroundings), s2: spawnServer('s2', surroundings) },
    slowestMs: 0,
    async idle(holds = () => true) {
      for (glance = 0; ;) {
        stage.signal.throwIfAborted();
        if (fleet.failure) throw new Error(fleet.failure.kind);
        if (Object.values(fleet.servers).every((server) => server.isIdle()) && holds()) break;
        if (glance > glances.most) throw new Error('A server has not run for two minutes.');
        await new Promise<void>((resolve) => (wake = resolve));
      }
      fleet.slowestMs = Math.max(fleet.slowestMs, Date.now() - idleAt);
      idleAt = Date.now();
    },
    async restart(id) {
      await fleet.servers[id].kill();
      fleet.servers[id] = spawnServer(id, surroundings);
      await fleet.idle();
    },
    remove() {
      clearInterval(glancing);
      return Promise.all(Object.values(fleet.servers).map((server) => server.kill()));
    },
  };
  return fleet;
}
