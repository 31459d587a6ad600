/** Node's own figures: memory, CPU time and the event loop's delays. */
import { setTimeout as sleep } from 'node:timers/promises';
import { collectDefaultMetrics, type Counter, type Registry } from '@prometheus-io/client';

export type MetricsReader = Pick<Registry, 'getMetricsAsJSON'>;

const sampleEveryMs = 10;

/** Adds them at the first read. Sampling the delays takes a hundredth of a core, and many sites never read them. */
export function withProcessMetrics(registry: Registry): MetricsReader {
  let started: Promise<void> | undefined;
  async function start(): Promise<void> {
    collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: sampleEveryMs });
    addEarlierCpuTime(registry);
    // A delay lies between two samples. Without one, the least delay would read as centuries.
    for (let sample = 0; sample < 3; sample += 1) await sleep(sampleEveryMs);
  }
  return { getMetricsAsJSON: () => (started ??= start()).then(() => registry.getMetricsAsJSON()) };
}

/** The library counts from the moment at which it is added. */
function addEarlierCpuTime(registry: Registry): void {
  const { user, system } = process.cpuUsage();
  for (const [name, microseconds] of Object.entries({ cpu_user: user, cpu_system: system, cpu: user + system }))
    (registry.getSingleMetric(`process_${name}_seconds_total`) as Counter).inc(microseconds / 1e6);
}
