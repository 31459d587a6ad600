/**
 * Runs the site in its own process. Its environment comes from `processEnvironment` (ops/settings.ts).
 *
 * This is a custom server because `next start` trusts a client's X-Forwarded-For: it fills in the header only when it
 * is missing, and application code cannot see the socket. A client could then claim any address and evade the
 * per-address rate limits. This server rewrites the forwarding headers before Next reads them (ops/request-headers.ts).
 * It also limits every request's body before Next parses it (contract/access/body-limits.ts).
 */
import { randomBytes } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { join } from 'node:path';
import next from 'next';
import { collectDefaultMetrics, Registry } from 'prom-client';
import { createLog } from '../contract/log/log.ts';
import { fromThisMachineHeader, siteProcess } from '../contract/site-process.ts';
import { OperatorError, runCommand } from '../contract/command/failure.ts';
import { contentSecurityPolicy, keepEventStreamPlain, normaliseForwarding } from './request-headers.ts';
import { readSettings } from './settings.ts';
import { sendConsoleTo } from './web/console-to-log.ts';
import { isFromThisMachine } from './web/from-this-machine.ts';
import { turnAway } from './web/turn-away.ts';
import { requestContext, watchRequests } from './web/watch-requests.ts';

/** How long open requests may continue after a stop. Event streams never end by themselves. */
const graceMs = 1500;

/**
 * How long an idle connection stays open: longer than proxies keep theirs (nginx and AWS load balancers: 60 s). A form
 * that a proxy sends down a connection just being closed is lost, because proxies do not retry a POST.
 */
const keepAliveMs = 75_000;

async function main(): Promise<void> {
  const settings = readSettings();
  const { host, port } = settings;
  const development = process.env.NODE_ENV !== 'production';
  const log = createLog('site', { level: settings.logLevel, context: requestContext });
  // In development Next's own output, with its excerpts of code, is the more useful.
  if (!development) sendConsoleTo(log);
  const registry = new Registry();
  collectDefaultMetrics({ register: registry });
  siteProcess.quorumDojoProcessMetrics = () => registry.metrics();
  const watch = watchRequests(log, registry);

  const site = next({ dev: development, dir: join(import.meta.dirname, '..'), hostname: host, port, turbopack: true });
  await site.prepare();
  const handle = site.getRequestHandler();

  const answer = async (arrived: IncomingMessage, response: ServerResponse): Promise<void> => {
    // Only for this host, because we must not bind the operator's other hosts.
    if (settings.publicUrl.startsWith('https:')) response.setHeader('Strict-Transport-Security', 'max-age=31536000');
    arrived.headers[fromThisMachineHeader] = isFromThisMachine(arrived, settings) ? '1' : '0';
    normaliseForwarding(arrived, settings);
    const request = await turnAway(arrived, response);
    if (request === null) return;
    keepEventStreamPlain(request);
    const policy = contentSecurityPolicy(randomBytes(16).toString('base64'), development);
    request.headers['content-security-policy'] = policy; // Where Next looks for the nonce.
    response.setHeader('Content-Security-Policy', policy);
    await handle(request, response);
  };
  const server = createServer((request, response) => watch(request, response, () => void answer(request, response)));
  server.keepAliveTimeout = keepAliveMs;
  const upgrade = site.getUpgradeHandler();
  server.on('upgrade', (request, socket, head) => void upgrade(request, socket, head));

  await new Promise<void>((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(new OperatorError(`cannot listen on ${host}:${port} (${error.code}).`));
    });
    server.listen(port, host, resolve);
  });
  process.send?.('ready');

  let stopping = false;
  const stop = () => {
    if (stopping) return;
    stopping = true;
    server.close(() => process.exit(0));
    server.closeIdleConnections();
    setTimeout(() => server.closeAllConnections(), graceMs);
    setTimeout(() => process.exit(0), graceMs + 500);
  };
  process.on('SIGTERM', stop).on('SIGINT', stop).once('disconnect', stop);
}

await runCommand(main);
