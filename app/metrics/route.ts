import { siteProcess } from '../../contract/site-process.ts';
import { readFigures } from '../_server/installation/figures.ts';
import { metricsAccess } from '../_server/installation/metrics-access.ts';
import { metricsOf, metricsType } from '../_server/installation/metrics.ts';
import { metricsToken } from '../_server/settings.ts';

export const dynamic = 'force-dynamic';

const headers = { 'Cache-Control': 'no-store' };

/** For Prometheus. It answers 200 without a database too, when the site's own figures matter most. */
export async function GET(request: Request): Promise<Response> {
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
  const parts = [await metricsOf(await readFigures()), await siteProcess.quorumDojoProcessMetrics?.()];
  return new Response(parts.join('\n'), { headers: { ...headers, 'Content-Type': metricsType } });
}
