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

test('every released metric keeps its name, and explains itself', async () => {
  const released = `ready database_up warning info queue_waiting queue_judging queue_oldest_wait_seconds
    queue_oldest_turn_seconds queue_wait_median_seconds queue_wait_p95_seconds judging_mean_seconds
    verdicts_total internal_errors_last_hour workers sandbox_walls_missing database_bytes
    disk_free_bytes disk_size_bytes backup_age_seconds backup_bytes`.split(/\s+/);
  const text = await metricsOf({ ...well, recent: { ...well.recent, waitSeconds: { median: 1, p95: 2 } } });
  expect(released.filter((name) => !text.includes(`# HELP dojo_${name} `))).toEqual([]);
});

test('the manual lists every warning', () => {
  const manual = readFileSync(new URL('../../../../docs/operate/monitoring.md', import.meta.url), 'utf8');
  expect(worstFirst.filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});

test('the metrics need the token if one is set, and otherwise a request from this machine', () => {
  const ask = (local: string, token: string | null, authorization = '') =>
    metricsAccess(new Headers({ [fromThisMachineHeader]: local, authorization }), token);
  expect([ask('1', null), ask('0', null), ask('0', null, 'Bearer ')]).toEqual(['granted', 'not-local', 'not-local']);
  expect(ask('0', 'the token', 'bearer the token')).toBe('granted');
  expect([ask('1', 'the token'), ask('1', 'the token', 'Bearer the')]).toEqual(['wrong-token', 'wrong-token']);
});
