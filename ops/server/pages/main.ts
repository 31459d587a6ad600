/**
 * A page process: Next, behind the site's front (ops/server/front/main.ts), which starts it. It trusts its requests'
 * headers, so it listens only on a socket that no other user of the machine can reach.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { goesFirstHeader } from '#contract/site/site-process.ts';
import { withProcessMetrics } from '../process-metrics.ts';
import { createPageLine } from './page-line.ts';
import { createServer } from 'node:http';
import next from 'next';
import { Registry } from '@prometheus-io/client';
import { runCommand } from '#contract/command/failure.ts';
import { root } from '#ops/build/root.ts';
import { isDevelopment, openSiteLog, stopWhenTold } from '../site-process.ts';
import { duringRequest } from '../watch-requests.ts';
import { heldBytesMax, holdPieces } from './hold-pieces.ts';
import { headerBytesMax, listenForFront, metricsMethod } from './page-socket.ts';

async function main(): Promise<void> {
  openSiteLog();
  const registry = withProcessMetrics(new Registry());
  // The front limits slow clients, and alone closes idle connections, so that it never uses one that is closing.
  const noTimeouts = { headersTimeout: 0, requestTimeout: 0, keepAliveTimeout: 0 };
  const server = createServer({ ...noTimeouts, maxHeaderSize: headerBytesMax, highWaterMark: heldBytesMax });
  stopWhenTold(server);

  // After a form's redirect, Next fetches the next page from this address, which is the front's.
  const front = { hostname: process.env.HOST, port: Number(process.env.PORT) };
  // With the first request, Next starts to take this server's WebSockets, which hot reloading uses.
  const site = next({ dev: isDevelopment, dir: root, turbopack: true, ...front });
  await site.prepare();
  // Not earlier, because Next has only just emptied the folder that the editor goes into.
  if (isDevelopment) await (await import('#ops/build/editor-bundle.ts')).watchEditor();
  const handle = site.getRequestHandler();
  const joinLine = createPageLine();
  server.on('request', (request, response) => {
    const { method, headers } = request;
    holdPieces(response);
    if (method === metricsMethod)
      return void registry.getMetricsAsJSON().then((metrics) => response.end(JSON.stringify(metrics)));
    // Bound, because a request often begins as another one ends, and must not inherit that one's stores.
    const begin = AsyncLocalStorage.bind(() =>
      duringRequest(String(headers['x-request-id']), response, () => void handle(request, response)),
    );
    response.once('close', joinLine(begin, headers[goesFirstHeader] === '1'));
  });
  await listenForFront(server);
}

await runCommand(main);
