/** Finds a Go to build with: the machine's, or else the pinned release through the machine's Go, or conda-forge's. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { goRelease, goVersion, UnfitGo } from '#grader/sandbox/go/toolchain/index.ts';
import { reasonOf } from '#prisma/backup/reason.ts';
import { whyNoMicromamba } from '#prisma/embedded/builds/conda-forge.ts';
import { foldersWith, type Environment } from '#prisma/embedded/builds/source.ts';
import { storesOf, type Stores } from '#prisma/embedded/builds/store.ts';
import { shellWord } from '#prisma/embedded/builds/version.ts';
import { fetchFromCondaForge, fetchThroughGo, keptFolder } from './fetch-go.ts';
import { canFetch, fits, versionOf } from './go-version.ts';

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
  /** Whether a Go of another version may fetch the pinned release. Default: true. */
  usesModuleProxy?: boolean;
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

/** The first Go of the right version. Throws `NoGo`. */
export const findGo = (log: Log, search: Search = {}): Promise<Go> => withGo((go) => Promise.resolve(go), log, search);

/** Gives `use` each Go of the right version, until it does not throw `UnfitGo`. Throws `NoGo` if none is left. */
export async function withGo<Result>(use: (go: Go) => Promise<Result>, log: Log, search: Search): Promise<Result> {
  const { signal, usesModuleProxy = true, fetches = true, preferred, machine = thisMachine() } = search;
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
  let reasonsTold = 0;
  const tryFetching = async (what: string, fetch: () => Promise<string>): Promise<[Result] | undefined> => {
    for (const reason of reasons.slice(reasonsTold)) log(`Looking further, because ${reason}.`);
    reasonsTold = reasons.length;
    const fetched = await fetch().catch((error: unknown) => {
      signal?.throwIfAborted();
      reasons.push(`fetching Go ${what} failed (${reasonOf(error)})`);
    });
    return fetched ? tryOne(fetched) : undefined;
  };

  const folders = [...foldersWith('go', machine.env), ...machine.usualFolders];
  const here = [preferred ?? [], folders.map((folder) => join(folder, 'go')), kept].flat().filter(existsSync);
  // /bin is often a link to /usr/bin.
  for (const [executable] of Map.groupBy(here, (one) => realpathSync(one)).values()) {
    const used = await tryOne(executable!);
    if (used) return used[0];
  }

  const fetching = { env: machine.env, log, signal };
  const fetcher = here.find((one) => canFetch(versionOf(one)));
  if (usesModuleProxy && fetcher !== undefined) {
    const used = await tryFetching(`${goRelease} with ${fetcher}`, () => fetchThroughGo(fetcher, fetching));
    if (used) return used[0];
  }
  const unavailable = whyNoMicromamba(machine.env);
  if (fetches && unavailable !== undefined) reasons.push(`${unavailable}, so conda-forge cannot supply it`);
  else if (fetches && !kept.some((one) => versionOf(one) === goRelease)) {
    const used = await tryFetching(`${goVersion} from conda-forge`, () =>
      fetchFromCondaForge(machine.stores, fetching),
    );
    if (used) return used[0];
  }
  const why = reasons.length > 0 ? `: ${reasons.join('; ')}` : '';
  throw new NoGo(`found no usable Go ${goVersion}${why}. ${adviceFor(fetcher)}`);
}

function adviceFor(fetcher: string | undefined): string {
  const install = `Install Go ${goRelease} from https://go.dev/dl/ and put it on PATH.`;
  if (fetcher === undefined) return install;
  const command = `GOTOOLCHAIN=go${goRelease} ${shellWord(fetcher)} env GOROOT`;
  return `${install} Or, once Go can download modules, run: export PATH="$(${command})/bin:$PATH"`;
}
