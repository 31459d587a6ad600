import { Registry } from '@prometheus-io/client';
import { expect, it } from 'vitest';
import { withProcessMetrics } from './process-metrics.ts';

it('a process samples nothing until its first reader, who already gets real figures', async () => {
  const registry = new Registry();
  const metrics = withProcessMetrics(registry);
  expect(registry.getMetricsAsArray()).toEqual([]);
  const usedSeconds = process.cpuUsage().user / 1e6;
  const first = await metrics.getMetricsAsJSON();
  expect(first.find(({ name }) => name === 'process_cpu_seconds_total')!.values[0]!.value).toBeGreaterThan(usedSeconds);
  const delay = (which: string) =>
    first.find(({ name }) => name === `nodejs_eventloop_lag_${which}_seconds`)!.values[0]!.value;
  expect(delay('min')).toBeLessThanOrEqual(delay('max'));
  expect(await metrics.getMetricsAsJSON()).toHaveLength(first.length);
});
