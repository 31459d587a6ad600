/**
 * Preloaded into each of the site's processes with `--import`. Counts database queries and the time spent waiting for
 * them. After each response, it writes both running totals and its CPU time to its own file in the folder QUERY_COUNTS.
 */
import { subscribe } from 'node:diagnostics_channel';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';

type Settled = (...results: unknown[]) => void;

let queries = 0;
let pending = 0;
let waitedMs = 0;
let since = 0;

function begin(): void {
  queries += 1;
  if (pending++ === 0) since = performance.now();
}
/** Overlapping waits count once. */
function settle(): void {
  if (--pending === 0) waitedMs += performance.now() - since;
}

const original = pg.Client.prototype.query as (...given: unknown[]) => unknown;
pg.Client.prototype.query = function (this: pg.Client, ...given: unknown[]): unknown {
  const text = typeof given[0] === 'string' ? given[0] : (given[0] as { text?: string }).text;
  // BEGIN and COMMIT are not counted as queries.
  if (text === undefined || /^(begin|commit|rollback)\b/i.test(text)) return original.apply(this, given);
  begin();
  const callback = given.at(-1);
  if (typeof callback === 'function') {
    const told: Settled = (...results) => {
      settle();
      (callback as Settled)(...results);
    };
    return original.apply(this, [...given.slice(0, -1), told]);
  }
  return (original.apply(this, given) as Promise<unknown>).finally(settle);
} as typeof pg.Client.prototype.query;

subscribe('http.server.response.finish', () => {
  const { user, system } = process.cpuUsage();
  const counts = { queries, waitedMs, cpuMs: (user + system) / 1000 };
  const file = join(process.env['QUERY_COUNTS']!, String(process.pid));
  // The benchmark may read the file at any moment.
  writeFileSync(`${file}.new`, JSON.stringify(counts));
  renameSync(`${file}.new`, file);
});
