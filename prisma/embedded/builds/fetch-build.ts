/** One fetch as the operator sees it: it says what it does, obeys Ctrl-C, ends in time, and remembers a failure. */
import { rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { reasonOf } from '#prisma/backup/reason.ts';
import { probe, type Probe, type User } from './probe.ts';
import type { Environment, Source } from './source.ts';
import { keepBuild, openStore, type Stores } from './store.ts';
import { builtInMajor } from './version.ts';

/** How a command follows a fetch. */
export interface Watching {
  /** Shows a long step, as ops/build/progress.cjs does. Without it, the fetch says one line. */
  beginStep?(name: string, log: (line: string) => void): Step;
  signal?: AbortSignal | undefined;
}

interface Step {
  end(): void;
  drop(): void;
}

export interface Fetcher extends Watching {
  env: Environment;
  stores: Stores;
  /** The user that the server runs as. Undefined means our own. */
  user: User | undefined;
  say(line: string): void;
}

const limitMinutes = 15;
const stops = ['SIGINT', 'SIGTERM', 'SIGHUP', 'disconnect'] as const;

/** Throws only if the command is told to stop, or the fetcher's signal aborts. */
export async function fetchBuild(source: Source, fetcher: Fetcher): Promise<Probe & { bin: string }> {
  const { env, stores, user, say } = fetcher;
  const stopping = new AbortController();
  const stop = () => stopping.abort();
  for (const event of stops) process.on(event, stop);
  const late = AbortSignal.timeout(limitMinutes * minuteMs);
  const stopped = fetcher.signal ? AbortSignal.any([stopping.signal, fetcher.signal]) : stopping.signal;
  const signal = AbortSignal.any([stopped, late]);
  let step: Step | undefined;
  try {
    const store = openStore(stores);
    const place = join(store, source.folder);
    const bin = join(place, 'bin');
    const name = `Fetching PostgreSQL ${builtInMajor} from ${source.name} into ${place} (once)`;
    step = fetcher.beginStep?.(name, say);
    if (!step) say(`${name} …`);
    const fetch = (scratch: string) => source.fetch({ scratch, place, env, signal });
    await keepBuild({ store, place }, fetch, () => probe(bin, user).kind === 'works');
    signal.throwIfAborted();
    const probed = probe(bin, user);
    if (probed.kind === 'unfit') throw new Error(probed.why);
    rmSync(failureNote(store, source), { force: true });
    step?.end();
    return { ...probed, bin };
  } catch (error) {
    step?.drop();
    stopped.throwIfAborted();
    noteFailure(source, stores);
    return { kind: 'unfit', why: late.aborted ? `it took over ${limitMinutes} minutes` : reasonOf(error), bin: '' };
  } finally {
    for (const event of stops) process.off(event, stop);
  }
}

const failureNote = (store: string, source: Source): string => join(store, `${source.folder}.failed`);

function noteFailure(source: Source, stores: Stores): void {
  try {
    writeFileSync(failureNote(openStore(stores), source), `${new Date().toISOString()}\n`);
  } catch {
    // The disk is full or read-only, so the next command tries again.
  }
}

/** Whether a fetch from this source failed within the last day. */
export function failedLately(source: Source, stores: Stores): boolean {
  return stores.write.some((store) => {
    try {
      return Math.abs(Date.now() - statSync(failureNote(store, source)).mtimeMs) < dayMs;
    } catch {
      return false;
    }
  });
}
