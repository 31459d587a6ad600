/** Reports the front and its page processes to Prometheus as one site. */
import { request } from 'node:http';
import { json } from 'node:stream/consumers';
import { type MetricObjectWithValues, type MetricValue, Registry } from '@prometheus-io/client';
import type { PageProcess, PageProcesses } from '../pages/page-processes.ts';
import { metricsMethod } from '../pages/page-socket.ts';
import type { MetricsReader } from '../process-metrics.ts';

type Metrics = MetricObjectWithValues<MetricValue<string>>[];

/** A page process that is too busy to answer within this time counts with its previous figures. */
const timeoutMs = 1000;

/** Adds up memory and CPU time, and combines the event loops' delays as the library does for a cluster. */
export function siteMetrics(
  own: MetricsReader,
  pages: Pick<PageProcesses, 'running'>,
  ask = askProcess,
): () => Promise<string> {
  const latest = new Map<PageProcess, Metrics>();
  /** The totals of processes that have died. Without them a counter would fall, which Prometheus takes for a reset. */
  let past: Metrics = [];
  return async () => {
    await Promise.allSettled(pages.running().map(async (page) => latest.set(page, await ask(page))));
    for (const [page, metrics] of latest) {
      if (pages.running().includes(page)) continue;
      latest.delete(page);
      past = [...past, ...metrics.filter(({ type }) => String(type) !== 'gauge')];
    }
    const ofFront = await own.getMetricsAsJSON();
    const all = [ofFront, past, ...latest.values()].map((metrics) => metrics.filter(addsUp).map(keepingStartTime));
    return Registry.aggregate(all).metrics();
  };
}

/** The library would sum a summary's quantiles, and report an event loop that is busy for more than all of its time. */
const addsUp = ({ type }: Metrics[number]): boolean => String(type) !== 'summary';

/** A cluster has no start time, but the site has the front's. */
const keepingStartTime = (metric: Metrics[number]): Metrics[number] =>
  metric.aggregator === 'omit' ? { ...metric, aggregator: 'first' } : metric;

const askProcess = ({ socketPath, agent }: PageProcess): Promise<Metrics> =>
  new Promise((resolve, reject) => {
    request({ socketPath, agent, method: metricsMethod, signal: AbortSignal.timeout(timeoutMs) }, (answer) =>
      resolve(json(answer) as Promise<Metrics>),
    )
      .on('error', reject)
      .end();
  });
