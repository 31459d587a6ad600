/** Whether the site can do its work, for load balancers and monitors. */
import { withIdleTimeout } from '#prisma/idle-timeout.ts';
import { database } from '#server/database.ts';

export type Health =
  | 'ok'
  /** Pages can be read, but nothing can be saved or submitted, for example because the disk is full. */
  | 'read-only'
  /** The database does not answer, or no page process is running. */
  | 'unavailable';

/** Anyone may poll the health check, so it tests writing at most once per this interval. */
const probeMs = 10_000;
let probed: { at: number; writable: Promise<boolean> } | null = null;

/** Less than the 5 s that load balancers commonly wait for a health check. */
export const timeoutMs = 3000;

/** Never throws. Returns `unavailable`, and logs why, if the database fails or takes more than 3 s. */
export async function selectHealth(): Promise<Health> {
  try {
    return await withIdleTimeout(askDatabase(), timeoutMs, `the database did not answer within ${timeoutMs / 1000} s`);
  } catch (error) {
    probed = null;
    console.error(`health: ${messageOf(error)}`);
    return 'unavailable';
  }
}

async function askDatabase(): Promise<Health> {
  await database().$queryRaw`select 1`;
  const at = performance.now();
  if (probed === null || at - probed.at >= probeMs) probed = { at, writable: canWrite() };
  return (await probed.writable) ? 'ok' : 'read-only';
}

/** PostgreSQL's codes for a database that answers but cannot write: disk_full, io_error, read_only_sql_transaction. */
const unwritable = ['53100', '58030', '25006'];

/**
 * Writes a few hundred kilobytes and drops them. It uses a new table, which must grow: a row in an existing table may
 * still fit on a full disk. Throws only if the database is unreachable.
 */
export async function canWrite(): Promise<boolean> {
  try {
    await database().$executeRaw`
      create temporary table "WriteProbe" on commit drop as select generate_series(1, 10000)`;
    return true;
  } catch (error) {
    const code = codeOf(error);
    if (code === null) throw error;
    if (!unwritable.includes(code)) return true;
    console.error(`health: cannot write to the database: ${messageOf(error)}`);
    return false;
  }
}

/** PostgreSQL's error code as Prisma passes it on, or null for any other error. */
function codeOf(error: unknown): string | null {
  const { meta } = error as { meta?: { driverAdapterError?: { cause?: { originalCode?: unknown } } } };
  const code = meta?.driverAdapterError?.cause?.originalCode;
  return typeof code === 'string' ? code : null;
}

/** Prisma writes the reason on the last line. */
export const messageOf = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).trimEnd().split('\n').at(-1)!;
