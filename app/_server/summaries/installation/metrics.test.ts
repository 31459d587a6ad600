import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fromThisMachineHeader } from '#contract/site/site-process.ts';
import { waitingFor, well } from '#server/testing/figures.ts';
import { metricsOf } from './metrics.ts';
import { metricsAccess } from './monitor-requests.ts';
import { worstFirst } from './warnings.ts';

const samples = (text: string): string[] => text.split('\n').filter((line) => /^\w/.test(line));

test('Prometheus reads the same figures and warnings as the operator', async () => {
  expect(samples(await metricsOf({ ...well, queue: waitingFor(20) }))).toEqual(
    expect.arrayContaining([
      'dojo_ready 1',
      'dojo_warning{kind="queue-slow"} 1',
      'dojo_warning{kind="no-worker"} 0',
      'dojo_queue_waiting{kind="run"} 4',
      'dojo_queue_oldest_wait_seconds 20',
      'dojo_verdicts_total{kind="failed"} 4',
      'dojo_workers{state="ready"} 1',
      'dojo_backup_age_seconds 25200',
    ]),
  );
});

test('the metrics leave out unknown values', async () => {
  expect(await metricsOf({ ...well, disk: null })).not.toContain('dojo_disk');
  expect(samples(await metricsOf(null))).toEqual(['dojo_ready 0', 'dojo_database_up 0']);
});

test('the manual lists every metric and every warning', async () => {
  const manual = readFileSync(new URL('../../../../docs/operate/monitoring.md', import.meta.url), 'utf8');
  const text = await metricsOf({ ...well, recent: { ...well.recent, waitSeconds: { median: 1, p95: 2 } } });
  const names = [...text.matchAll(/^# TYPE (\w+)/gm)].map(([, name]) => name!);
  expect([...names, ...worstFirst].filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});

test('the metrics need the token if one is set, and otherwise a request from this machine', () => {
  const ask = (local: string, token: string | null, authorization = '') =>
    metricsAccess(new Headers({ [fromThisMachineHeader]: local, authorization }), token);
  expect([ask('1', null), ask('0', null), ask('0', null, 'Bearer ')]).toEqual(['granted', 'not-local', 'not-local']);
  expect(ask('0', 'the token', 'bearer the token')).toBe('granted');
  expect([ask('1', 'the token'), ask('1', 'the token', 'Bearer the')]).toEqual(['wrong-token', 'wrong-token']);
});
