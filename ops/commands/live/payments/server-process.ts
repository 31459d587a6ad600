/** The command's hold on one server: it starts the process, follows its requests, and replies to their questions. */
import { join } from 'node:path';
import type { ProcessFailure } from '../outcome.ts';
import type { Stage } from '../run-live.ts';
import { spawnSolution } from '../solution/process.ts';
import type { Clock } from './clock.ts';
import type { Create, Movement } from './findings.ts';
import type { Processor } from './processor.ts';
import { type Charged, type Question, type Reply, type Report, reportSchema, type Setup } from './server/messages.ts';

/** A request that has reached its handler. */
export interface Visit {
  key?: string;
  ticket?: string;
  calls: number;
  /** How long its calls took beyond what it asked for, which must not make it late. */
  slowedMs: number;
  creates: Create[];
  status?: number;
}

export interface ServerProcess {
  id: string;
  pid: number;
  /** Undefined until it listens. */
  port?: number;
  visits: ReadonlyMap<number, Visit>;
  /** Whether nothing more happens in it before a timer rings or a request arrives. */
  isIdle(): boolean;
  /** Sends SIGKILL, and resolves once the process is gone. */
  kill(): Promise<void>;
}

export type News =
  | { kind: 'ready' | 'progress' }
  | { kind: 'answered'; visit: Visit }
  | { kind: 'moved'; visit: Visit; moved: Movement }
  | { kind: 'failure'; failure: ProcessFailure };

interface Surroundings extends Stage {
  clock: Clock;
  processor: Processor;
  onNews(news: News, server: ServerProcess): void;
}

/** Polling slows a request, as in the judge. Otherwise a wait of two minutes could take 120,000 calls. */
const polling = { afterCalls: 100, callMs: 250 };

export function spawnServer(id: string, surroundings: Surroundings, port = 0): ServerProcess {
  const { clock, processor, positions, code, tell } = surroundings;
  const visits = new Map<number, Visit>();
  let replies = 0;
  let idleAfter = 0;
  let isKilled = false;
  const announce = (news: News): void => void (isKilled || surroundings.onNews(news, server));
  const { child, watch, getsOn, release } = spawnSolution(join(import.meta.dirname, 'server/main.ts'), {
    id,
    positions,
    print: tell,
    onFailure: (failure) => announce({ kind: 'failure', failure }),
  });
  const server: ServerProcess = {
    id,
    pid: child.pid!,
    visits,
    isIdle: () => server.port !== undefined && idleAfter === replies,
    kill() {
      isKilled = true;
      return release();
    },
  };

  /** Even a call to the store waits for a timer. Duplicates therefore move in step, and race at every call. */
  function consider(question: Question, visit: Visit): { takesMs: number; charged?: Charged } {
    if (question.name === 'create') {
      const { moved, ...effect } = processor(question.order, Date.now() + clock.skippedMs);
      visit.creates.push({ fromMs: clock.skippedMs, toMs: clock.skippedMs + effect.takesMs, moved });
      if (moved) announce({ kind: 'moved', visit, moved });
      return effect;
    }
    const askedMs = question.name === 'sleep' ? Math.max(Math.ceil(question.milliseconds), 0) : 0;
    const takesMs = Math.max(askedMs, ++visit.calls > polling.afterCalls ? polling.callMs : 1);
    visit.slowedMs += takesMs - askedMs;
    return { takesMs };
  }

  function hear(report: Report): News {
    switch (report.kind) {
      case 'ready':
        server.port = report.port;
        watch();
        return { kind: 'ready' };
      case 'idle':
        idleAfter = report.replies;
        getsOn();
        return { kind: 'progress' };
      case 'answered':
        return { kind: 'answered', visit: Object.assign(visits.get(report.request)!, { status: report.status }) };
      case 'asks': {
        const { request, question } = report;
        if (question.name === 'begin') visits.set(request, { ...question, calls: 0, slowedMs: 0, creates: [] });
        const { takesMs, charged } = consider(question, visits.get(request)!);
        clock.after(takesMs, () => {
          replies++;
          child.send({ id: report.id, skippedMs: clock.skippedMs, charged } satisfies Reply, () => {});
        });
        return { kind: 'progress' };
      }
    }
  }

  child.on('message', (message) => {
    const { data: report } = reportSchema.safeParse(message);
    if (report) announce(hear(report));
  });
  const { name, address } = surroundings.server;
  child.send({ store: { name, address }, code, port } satisfies Setup, () => {});
  return server;
}
