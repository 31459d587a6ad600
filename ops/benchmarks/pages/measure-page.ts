/** Requests one page repeatedly, one request at a time. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { medianOf } from '#content/trouble/broken-rules.ts';

export interface Measured {
  /** The median time from request to last byte. */
  ms: number;
  /** The mean time per request that the site waited for the database. */
  databaseMs: number;
  /** The mean CPU time per request of the site's processes, which other load on the machine changes least. */
  cpuMs: number;
  /** Per request. */
  queries: number;
  bytes: number;
}

export interface Visitor {
  cookie: string;
  /** Where count-queries.ts writes. */
  countsFolder: string;
}

interface Counts {
  queries: number;
  waitedMs: number;
  cpuMs: number;
}

const warmUps = 5;
const requests = 20;

/** Null if there is no such page. `prepare` runs before each request, and is not timed. */
export async function measurePage(
  url: string,
  { cookie, countsFolder }: Visitor,
  prepare?: () => Promise<unknown>,
): Promise<Measured | null> {
  const ask = async (): Promise<{ ms: number; bytes: number; status: number }> => {
    await prepare?.();
    const startedAt = performance.now();
    // Some pages redirect to their first item, and the user waits for both.
    const response = await fetch(url, { headers: { cookie } });
    if (response.url.includes('/sign-in')) throw new Error(`${url} redirected the instructor to sign-in.`);
    const { byteLength } = await response.arrayBuffer();
    return { ms: performance.now() - startedAt, bytes: byteLength, status: response.status };
  };
  const readCounts = async (): Promise<Counts> => {
    await pause(100); // The site records the last response only after sending it.
    return readdirSync(countsFolder)
      .filter((name) => !name.endsWith('.new'))
      .map((name) => JSON.parse(readFileSync(join(countsFolder, name), 'utf8')) as Counts)
      .reduce((sum, one) => ({
        queries: sum.queries + one.queries,
        waitedMs: sum.waitedMs + one.waitedMs,
        cpuMs: sum.cpuMs + one.cpuMs,
      }));
  };
  const { status, bytes } = await ask();
  if (status === 404) return null;
  if (status !== 200) throw new Error(`${url} returned ${status}.`);
  for (let index = 1; index < warmUps; index += 1) await ask();
  const before = await readCounts();
  const times: number[] = [];
  for (let index = 0; index < requests; index += 1) times.push((await ask()).ms);
  const after = await readCounts();
  return {
    ms: medianOf(times)!,
    databaseMs: (after.waitedMs - before.waitedMs) / requests,
    cpuMs: (after.cpuMs - before.cpuMs) / requests,
    queries: (after.queries - before.queries) / requests,
    bytes,
  };
}
