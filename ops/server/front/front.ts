/**
 * The site's only public server. It guards every request, answers hot routes and static files itself, and passes the
 * rest on to a page process, so that a save never waits for a page to render.
 *
 * `next start` could not take its place: it trusts a client's X-Forwarded-For, so a client could claim any address and
 * evade the per-address rate limits, and it parses a body before anything has limited it.
 */
import { inItsTurn } from '#server/entrances/hot/goes-first.ts';
import { placesMax } from '../pages/page-line.ts';
import { randomBytes } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { resolve } from 'node:path';
import { Registry } from '@prometheus-io/client';
import { OperatorError } from '#contract/command/failure.ts';
import { buildHeader } from '#contract/site/build.ts';
import { fromThisMachineHeader, goesFirstHeader, type Front } from '#contract/site/site-process.ts';
import { root } from '#ops/build/root.ts';
import { findRoute } from '#server/entrances/hot/find-route.ts';
import type { PageProcesses } from '../pages/page-processes.ts';
import { checkEveryMs, watchPages } from '../pages/watch-pages.ts';
import { withProcessMetrics } from '../process-metrics.ts';
import { readSettings, type Settings } from '../settings.ts';
import { isDevelopment, openSiteLog, stopWhenTold } from '../site-process.ts';
import { watchRequests } from '../watch-requests.ts';
import { answerFailure, answerHot } from './answer-hot.ts';
import { isFromThisMachine } from './from-this-machine.ts';
import { readBuild, refusalOfOlderTab } from './older-tabs.ts';
import { passOn, passOnUpgrade } from './pass-on.ts';
import { hasBody } from './read-up-to.ts';
import { normaliseForwarding, pathOf, prepareForPage } from './request-headers.ts';
import { contentSecurityPolicy, runnerPolicy, securityHeaders, webAssemblyPolicy } from './security-headers.ts';
import { siteMetrics } from './site-metrics.ts';
import { staticFiles } from './static-files.ts';
import { type Exchange, refuse, turnAway } from './turn-away.ts';

/**
 * How long an idle connection stays open: longer than proxies keep theirs (nginx and AWS load balancers: 60 s). A form
 * that a proxy sends down a connection just being closed is lost, because proxies do not retry a POST.
 */
const keepAliveMs = 75_000;

/** True for most requests. The files are the same for everybody, and such a request has nothing to refuse or decode. */
const asksForBuiltFile = (request: IncomingMessage): boolean =>
  request.method === 'GET' && /^\/_next\/static\/[\w./-]+$/.test(request.url!) && !hasBody(request);

/** Resolves once the port is open. */
export async function startFront(pages: PageProcesses): Promise<void> {
  const settings = readSettings();
  const { host, port } = settings;
  const registry = new Registry();
  const watch = watchRequests(openSiteLog(), registry);
  const answer = answerer(settings, pages, registry);

  const server = createServer((request, response) =>
    watch(request, response, () => void answer(request, response).catch((error) => answerFailure(error, response))),
  );
  server.keepAliveTimeout = keepAliveMs;
  if (isDevelopment) server.on('upgrade', (request, socket, head) => passOnUpgrade(pages, request, socket, head));
  await new Promise<void>((listening, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(new OperatorError(`cannot listen on ${host}:${port} (${error.code}).`));
    });
    server.listen(port, host, listening);
  });
  // In development, a compiler or a debugger may hold a page process up.
  if (!isDevelopment) setInterval(watchPages(pages, console.error), checkEveryMs).unref();
  // As in Next: one request's stray error must not end everyone else's.
  process.on('uncaughtException', (error) => console.error(error));
  stopWhenTold(server, pages.stop);
}

function answerer(settings: Settings, pages: PageProcesses, registry: Registry) {
  const front: Front = {
    servesPages: () => pages.running().length > 0,
    processMetrics: siteMetrics(withProcessMetrics(registry), pages),
  };
  const secure = securityHeaders(settings, isDevelopment);
  const folder = resolve(root, process.env.NEXT_DIST_DIR ?? '.next');
  // In development the files change, and Next compiles them on demand.
  const serveFile = isDevelopment ? null : staticFiles({ build: folder, public: resolve(root, 'public') });
  const build = isDevelopment ? null : readBuild(folder);

  function sendFile(path: string, request: IncomingMessage, response: ServerResponse): Promise<boolean> | undefined {
    const forWorker = runnerPolicy(path) ?? webAssemblyPolicy(path);
    if (forWorker !== null) response.setHeader('Content-Security-Policy', forWorker);
    return serveFile?.(decodeURIComponent(path), request, response);
  }

  return async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    response.setHeaders(secure);
    if (asksForBuiltFile(request) && (await sendFile(request.url!, request, response))) return;
    request.headers[fromThisMachineHeader] = isFromThisMachine(request, settings) ? '1' : '0';
    normaliseForwarding(request, settings);
    const body = await turnAway(request, response);
    if (body === null) return;
    if (build) response.setHeader(buildHeader, build.id);
    const exchange = { request, body, response };

    const path = pathOf(request.url!);
    const route = path === null ? null : findRoute(path);
    if (route !== null) return answerHot((asked) => route(asked, front), exchange);
    if (path !== null && (await sendFile(path, request, response))) return;

    const outdated = build && body.kind === 'read' && (await refusalOfOlderTab(build, request.headers, body.bytes));
    if (outdated) return void (await refuse(request, response, outdated));

    const policy = contentSecurityPolicy(randomBytes(16).toString('base64'), isDevelopment, path);
    // In development, Next serves the runner's frame.
    if (!isDevelopment || runnerPolicy(path ?? '') === null) response.setHeader('Content-Security-Policy', policy);
    // Brightspace registers a tool in a new tab, which must report back to its opener.
    if (path === '/lti' || path?.startsWith('/api/lti/register/')) response.removeHeader('Cross-Origin-Opener-Policy');
    prepareForPage(request, { policy, requestId: String(response.getHeader('X-Request-Id')) });
    await passOnInTurn(pages, exchange);
  };
}

/** Only a request that may have to wait costs a statement. */
function passOnInTurn(pages: PageProcesses, exchange: Exchange): Promise<void> {
  const { headers } = exchange.request;
  const pass = (goesFirst: boolean): Promise<void> => {
    headers[goesFirstHeader] = goesFirst ? '1' : '0';
    return passOn(pages, exchange);
  };
  const mayWait = pages.running().some(({ busy }) => busy >= placesMax);
  return mayWait ? inItsTurn(headers.cookie ?? null, pass) : pass(false);
}
