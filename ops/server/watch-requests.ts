/** Gives every request an id, a line in the log and a place in the metrics. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Histogram, type Registry } from '@prometheus-io/client';
import type { Log } from '#contract/log/log.ts';
import { routeOf, type Route } from './route-of.ts';

const current = new AsyncLocalStorage<{ requestId: string; open: boolean }>();

/** For every line of the log. A pool or a timer keeps the context of the request that first needed it, hence `open`. */
export function requestContext(): { requestId?: string } {
  const request = current.getStore();
  return request?.open ? { requestId: request.requestId } : {};
}

/** Runs `answer` so that what it logs carries the request's id. */
export function duringRequest(requestId: string, response: ServerResponse, answer: () => void): void {
  const context = { requestId, open: true };
  response.once('close', () => (context.open = false));
  current.run(context, answer);
}

const slowMs = 3000;

/**
 * A class at work saves a hundred drafts a second. Those and their like appear only if they fail, or with
 * LOG_LEVEL=debug.
 */
export function levelOf(kind: Route['kind'], status: number, ms: number): keyof Log {
  // A probe's 503 is a normal answer, and its cause has its own log line.
  if (status >= 500 && !(kind === 'probe' && status === 503)) return 'error';
  if (kind !== 'ordinary') return 'debug';
  return ms >= slowMs ? 'warn' : 'info';
}

type Watch = (request: IncomingMessage, response: ServerResponse, answer: () => void) => void;

export function watchRequests(log: Log, registry: Registry): Watch {
  const durations = new Histogram({
    name: 'dojo_http_request_duration_seconds',
    help: 'Time this site took to answer, event streams apart.',
    labelNames: ['method', 'route', 'status'],
    buckets: [0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
    registers: [registry],
  });
  return (request, response, answer) => {
    const began = performance.now();
    const requestId = randomUUID();
    const { name: route, path, kind } = routeOf(request.url ?? '/');
    const isPrefetch = request.headers['next-router-prefetch'] !== undefined;
    const { method = 'GET' } = request;
    response.setHeader('X-Request-Id', requestId);
    response.once('close', () => {
      const ms = performance.now() - began;
      // As nginx does: 499 if the client left before the answer.
      const status = response.headersSent ? response.statusCode : 499;
      const labels = { method: /^(GET|POST|PUT)$/.test(method) ? method : 'other', route };
      if (kind !== 'stream') durations.observe({ ...labels, status: `${Math.floor(status / 100)}xx` }, ms / 1000);
      log[levelOf(isPrefetch ? 'routine' : kind, status, ms)](
        { requestId, method, route, status, ms: Math.round(ms) },
        `${method} ${path} ${status} in ${Math.round(ms)} ms`,
      );
    });
    duringRequest(requestId, response, answer);
  };
}
