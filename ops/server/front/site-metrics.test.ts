import { Agent } from 'node:http';
import { Counter, Gauge, Registry, Summary } from '@prometheus-io/client';
import { expect, test } from 'vitest';
import type { PageProcess } from '../pages/page-processes.ts';
import { siteMetrics } from './site-metrics.ts';

/** A process in which every figure is `value`. */
function figures(value: number): Registry {
  const registry = new Registry();
  const common = { help: 'A figure.', registers: [registry] };
  new Counter({ name: 'cpu', ...common }).inc(value);
  new Gauge({ name: 'memory', ...common }).set(value);
  new Gauge({ name: 'start', aggregator: 'omit', ...common }).set(value);
  new Summary({ name: 'quantiles', ...common }).observe(value);
  return registry;
}

const page = (pid: number): PageProcess => ({ pid, socketPath: '', agent: new Agent(), busy: 0 });

test('the site’s figures cover all its processes, and its CPU time never falls', async () => {
  let running = [page(10), page(100)];
  let isBusy = false;
  const read = siteMetrics(figures(1), { running: () => running }, async ({ pid }) => {
    if (isBusy) throw new Error('no answer');
    return figures(pid).getMetricsAsJSON();
  });
  const lines = async () => (await read()).split('\n').filter((line) => /^\w/.test(line));

  expect(await lines()).toEqual(['cpu 111', 'memory 111', 'start 1']);
  isBusy = true;
  expect(await lines()).toEqual(['cpu 111', 'memory 111', 'start 1']);
  isBusy = false;
  running = [running[0]!, page(20)];
  expect(await lines()).toEqual(['cpu 131', 'memory 31', 'start 1']);
  expect(await lines()).toEqual(['cpu 131', 'memory 31', 'start 1']);
});
