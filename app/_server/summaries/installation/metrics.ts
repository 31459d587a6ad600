/** The figures in Prometheus' text format. Operators' alerts rely on their names. */
import { Counter, Gauge, Registry } from '@prometheus-io/client';
import type { Figures } from './figures.ts';
import { readinessOf } from './readiness.ts';
import { backupAgeSeconds, installationWarnings, worstFirst } from './warnings.ts';

export const metricsType = Registry.PROMETHEUS_CONTENT_TYPE;

/** Omits unknown values rather than reporting 0. If `figures` is null, that is nearly all of them. */
export function metricsOf(figures: Figures | null, servesPages = true): Promise<string> {
  const registry = new Registry();
  const registers = [registry];
  const gauge = (name: string, help: string, value: number | boolean | null | undefined): void => {
    if (value !== null && value !== undefined) new Gauge({ name, help, registers }).set(Number(value));
  };
  const gauges = (name: string, help: string, label: string, values: Record<string, number>): void => {
    const metric = new Gauge({ name, help, labelNames: [label], registers });
    for (const [key, value] of Object.entries(values)) metric.set({ [label]: key }, value);
  };

  gauge('dojo_ready', '1 if /api/ready answers 200.', servesPages && readinessOf(figures).status === 'ready');
  gauge('dojo_database_up', '1 if the database answers.', figures !== null);
  if (figures === null) return registry.metrics();

  const { queue, recent, workers, verdicts, disk } = figures;
  const kinds = installationWarnings(figures).map(({ kind }) => kind);
  // Only the page reports on other servers, so that a scrape never waits for one.
  const scraped = worstFirst.filter((kind) => kind !== 'sign-on-fails' && kind !== 'platform-fails');
  const warnings = Object.fromEntries(scraped.map((kind) => [kind, Number(kinds.includes(kind))]));
  gauges('dojo_warning', '1 while the Installation page shows this warning.', 'kind', warnings);
  gauges('dojo_info', 'The version of this site.', 'version', { [figures.site.version]: 1 });

  const { submissions, runs } = queue.waiting;
  const inHand = Object.values(queue.inHand).reduce((sum, jobs) => sum + jobs, 0);
  gauges('dojo_queue_waiting', 'Jobs that wait for the judge.', 'kind', { submission: submissions, run: runs });
  gauge('dojo_queue_judging', 'Jobs being judged.', inHand);
  gauge('dojo_queue_oldest_wait_seconds', 'Age of the oldest waiting job.', queue.oldestWaitSeconds);
  gauge('dojo_queue_oldest_turn_seconds', 'Longest wait of a learner whose turn it is.', queue.oldestTurnSeconds);
  gauge('dojo_queue_wait_median_seconds', 'Median wait in the last 15 minutes.', recent.waitSeconds?.median);
  gauge('dojo_queue_wait_p95_seconds', '95th percentile of waits in the last 15 minutes.', recent.waitSeconds?.p95);
  const means = Object.fromEntries(recent.katas.map(({ kata, seconds, jobs }) => [kata, seconds / jobs]));
  gauges('dojo_judging_mean_seconds', 'Mean time to judge a job in the last 15 minutes.', 'kata', means);

  const help = 'Verdicts on submissions.';
  const total = new Counter({ name: 'dojo_verdicts_total', help, labelNames: ['kind'], registers });
  for (const [kind, count] of Object.entries(verdicts.byKind)) total.inc({ kind }, count);
  gauge('dojo_internal_errors_last_hour', 'Submissions and runs that the judge gave up on.', verdicts.internalErrors);

  const ready = workers.filter(({ warm }) => warm).length;
  const states = { ready, starting: workers.length - ready, lost: figures.lostWorkers };
  gauges('dojo_workers', 'Workers; a lost one counts for an hour.', 'state', states);
  const missing = workers.flatMap(({ walls }) => walls).filter(({ holds }) => !holds);
  gauge('dojo_sandbox_walls_missing', 'Walls that do not hold, summed over the workers.', missing.length);

  gauge('dojo_database_bytes', 'Size of the database.', figures.database.bytes);
  gauge('dojo_disk_free_bytes', 'Free space on the disk of the built-in database.', disk?.freeBytes);
  gauge('dojo_disk_size_bytes', 'Size of that disk.', disk?.totalBytes);
  gauge('dojo_backup_age_seconds', 'Age of the last automatic backup.', backupAgeSeconds(figures));
  gauge('dojo_backup_bytes', 'Size of that backup.', figures.backup.last?.bytes);
  return registry.metrics();
}
