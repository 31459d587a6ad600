/** Finds a Go to build with: the machine's, then conda-forge's. Like PostgreSQL, a fetched one serves every release. */
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { goVersion, UnfitGo } from '#grader/sandbox/go/toolchain/index.ts';
import { reasonOf } from '#prisma/backup/reason.ts';
import { installFromCondaForge, whyNoMicromamba } from '#prisma/embedded/builds/conda-forge.ts';
import { foldersWith, type Environment } from '#prisma/embedded/builds/source.ts';
import { keepBuild, openStore, storesOf, type Stores } from '#prisma/embedded/builds/store.ts';
import { tellProgress } from './progress.ts';

export interface Go {
  executable: string;
  /** Such as `Go 1.26.3 from conda-forge`. */
  title: string;
}

/** No fitting Go can be had. The message says why, in one line. */
export class NoGo extends OperatorError {}

interface Machine {
  env: Environment;
  /** Searched after PATH. */
  usualFolders: readonly string[];
  stores: Stores;
}

export interface Search {
  signal?: AbortSignal | undefined;
  /** Whether conda-forge is the last resort. Default: true. */
  fetches?: boolean;
  /** An executable to try first. */
  preferred?: string | undefined;
  machine?: Machine;
}

type Log = (line: string) => void;

const thisMachine = (): Machine => ({
  env: process.env,
  // Where go.dev, Debian and Homebrew put it. A service's PATH has none of them.
  usualFolders: ['/usr/local/go/bin', `/usr/lib/go-${goVersion}/bin`, `/opt/homebrew/opt/go@${goVersion}/bin`],
  stores: storesOf(process.env, process.getuid?.() === 0, 'go'),
});

const keptFolder = `go-${goVersion}-${process.platform}-${process.arch}`;
const fetchLimitMinutes = 15;

/** The first Go of the right version. Throws `NoGo`. */
export const findGo = (log: Log, search: Search = {}): Promise<Go> => withGo((go) => Promise.resolve(go), log, search);

/** Gives `use` each Go of the right version, until it does not throw `UnfitGo`. Throws `NoGo` if none is left. */
export async function withGo<Result>(use: (go: Go) => Promise<Result>, log: Log, search: Search): Promise<Result> {
  const { signal, fetches = true, preferred, machine = thisMachine() } = search;
  const kept = machine.stores.read.map((store) => join(store, keptFolder, 'bin/go'));
  const reasons: string[] = [];
  const tryOne = async (executable: string): Promise<[Result] | undefined> => {
    const origin = kept.includes(executable) ? 'conda-forge' : dirname(executable);
    const version = versionOf(executable);
    if (!fits(version)) {
      reasons.push(`the Go from ${origin} ${version === undefined ? 'does not run' : `is version ${version}`}`);
      return undefined;
    }
    try {
      return [await use({ executable, title: `Go ${version} from ${origin}` })];
    } catch (error) {
      if (!(error instanceof UnfitGo)) throw error;
      reasons.push(`the Go from ${origin} is unfit (${reasonOf(error).replace(/^T/, 't')})`);
      return undefined;
    }
  };

  const folders = [...foldersWith('go', machine.env), ...machine.usualFolders];
  const here = [preferred ?? [], folders.map((folder) => join(folder, 'go')), kept].flat().filter(existsSync);
  // /bin is often a link to /usr/bin.
  for (const [executable] of Map.groupBy(here, (one) => realpathSync(one)).values()) {
    const used = await tryOne(executable!);
    if (used) return used[0];
  }

  const unavailable = whyNoMicromamba(machine.env);
  if (fetches && unavailable !== undefined) reasons.push(`${unavailable}, so conda-forge cannot supply it`);
  else if (fetches && !kept.some((one) => fits(versionOf(one)))) {
    for (const reason of reasons) log(`Looking further, because ${reason}.`);
    const fetched = await fetchGo(machine, log, signal).catch((error: unknown) => {
      signal?.throwIfAborted();
      reasons.push(`fetching it from conda-forge failed (${reasonOf(error)})`);
    });
    const used = fetched && (await tryOne(fetched));
    if (used) return used[0];
  }
  const why = reasons.length > 0 ? `: ${reasons.join('; ')}` : '';
  throw new NoGo(`found no usable Go ${goVersion}${why}. Install Go ${goVersion} and put it on PATH.`);
}

/** Such as `1.26.3`. Undefined if the program does not run. */
function versionOf(executable: string): string | undefined {
  // Without these, a go.mod or the user's settings could make it download another version and report that.
  const env = { GOTOOLCHAIN: 'local', GOENV: 'off' } as unknown as NodeJS.ProcessEnv;
  const { stdout } = spawnSync(executable, ['version'], { cwd: '/', env, timeout: 60_000, encoding: 'utf8' });
  return /^go version go(\S+)/.exec(stdout ?? '')?.[1];
}

const fits = (version: string | undefined): boolean => version?.startsWith(`${goVersion}.`) ?? false;

/** Resolves to the executable. */
async function fetchGo({ env, stores }: Machine, log: Log, stopping: AbortSignal | undefined): Promise<string> {
  const store = openStore(stores);
  const place = join(store, keptFolder);
  const executable = join(place, 'bin/go');
  const signal = AbortSignal.any([AbortSignal.timeout(fetchLimitMinutes * 60_000), ...(stopping ? [stopping] : [])]);
  log(`Fetching Go ${goVersion} from conda-forge into ${place} (once) …`);
  const began = performance.now();
  const stopTelling = tellProgress(() => `${Math.round((performance.now() - began) / 1000)} s`, log);
  const fetch = (scratch: string) => installFromCondaForge(`go-nocgo=${goVersion}`, { scratch, place, env, signal });
  await keepBuild({ store, place }, fetch, () => fits(versionOf(executable))).finally(stopTelling);
  return executable;
}
