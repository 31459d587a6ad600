/** The health check and the metrics. The front answers both, so that they get through when pages do not. */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { fromThisMachineHeader, type Front } from '#contract/site/site-process.ts';
import { metricsToken } from '#server/settings.ts';
import { readFigures } from './figures.ts';
import { selectHealth } from './health.ts';
import { metricsOf, metricsType } from './metrics.ts';

const headers = { 'Cache-Control': 'no-store' };

/** 200 `ok`; 503 `read-only` or `unavailable`. Says nothing else. */
export async function answerHealth(front: Pick<Front, 'servesPages'>): Promise<Response> {
  const status = front.servesPages() ? await selectHealth() : 'unavailable';
  return Response.json({ status }, { status: status === 'ok' ? 200 : 503, headers });
}

/** For Prometheus. It answers 200 without a database too, when the site's own figures matter most. */
export async function answerMetrics(request: HotRequest, front: Front): Promise<Response> {
  const access = metricsAccess(request.headers, metricsToken());
  if (access === 'wrong-token')
    return new Response('Send METRICS_TOKEN as a bearer token.\n', {
      status: 401,
      headers: { ...headers, 'WWW-Authenticate': 'Bearer' },
    });
  if (access === 'not-local')
    return new Response('Set METRICS_TOKEN to read metrics from another machine or behind a proxy.\n', {
      status: 403,
      headers,
    });
  const parts = await Promise.all([
    readFigures().then((figures) => metricsOf(figures, front.servesPages())),
    front.processMetrics(),
  ]);
  return new Response(parts.join('\n'), { headers: { ...headers, 'Content-Type': metricsType } });
}

const digest = (text: string): Buffer => createHash('sha256').update(text).digest();

/** Admits anyone with the token, compared in constant time. If `token` is null, it admits only this machine. */
export function metricsAccess(headers: Headers, token: string | null): 'granted' | 'wrong-token' | 'not-local' {
  if (token === null) return headers.get(fromThisMachineHeader) === '1' ? 'granted' : 'not-local';
  const given = /^Bearer +(.+)$/i.exec(headers.get('authorization') ?? '')?.[1] ?? '';
  return timingSafeEqual(digest(given), digest(token)) ? 'granted' : 'wrong-token';
}
