/** The two ways to fetch Go. Each resolves to its executable, or throws a reason of one line. */
import { join } from 'node:path';
import { minuteMs } from '#contract/time-units.ts';
import { goRelease, goVersion } from '#grader/sandbox/go/toolchain/index.ts';
import { installFromCondaForge } from '#prisma/embedded/builds/conda-forge.ts';
import { runQuietly, type Environment } from '#prisma/embedded/builds/source.ts';
import { keepBuild, openStore, type Stores } from '#prisma/embedded/builds/store.ts';
import { versionOf } from './go-version.ts';
import { withStep } from './progress.cjs';

interface Fetching {
  env: Environment;
  log: (line: string) => void;
  signal: AbortSignal | undefined;
}

const limitMinutes = 15;

/** conda-forge's build, within a store. The name has no patch level, so that a Go fetched earlier still serves. */
export const keptFolder = `go-${goVersion}-${process.platform}-${process.arch}`;

/**
 * Lets another Go fetch the pinned release into the user's module cache, or find it there (https://go.dev/doc/toolchain). The user's
 * own settings choose the module proxy and the checksum database.
 */
export async function fetchThroughGo(executable: string, fetching: Fetching): Promise<string> {
  // Go ignores GOTOOLCHAIN while modules are off.
  const env = { ...fetching.env, GOTOOLCHAIN: `go${goRelease}`, GO111MODULE: 'on', GOROOT: '' };
  const complaint = /^go: (?!downloading |warning:)(.+)/m;
  const output = await withProgress(`Fetching Go ${goRelease} through ${executable} (once)`, fetching, (signal) =>
    runQuietly([executable, 'env', 'GOROOT'], { cwd: '/', env, signal, complaint }),
  );
  const root = /^\/.+/m.exec(output)?.[0];
  if (root === undefined) throw new Error('it named no folder');
  return join(root, 'bin/go');
}

/** Takes the newest patch release there, because conda-forge may lack the pinned one. It replaces any other. */
export async function fetchFromCondaForge(stores: Stores, fetching: Fetching): Promise<string> {
  const { env } = fetching;
  const store = openStore(stores);
  const place = join(store, keptFolder);
  const executable = join(place, 'bin/go');
  await withProgress(`Fetching Go ${goVersion} from conda-forge into ${place} (once)`, fetching, (signal) => {
    let newest: string | undefined;
    const fetch = async (scratch: string): Promise<string> => {
      const build = await installFromCondaForge(`go-nocgo=${goVersion}`, { scratch, place, env, signal });
      newest = versionOf(join(build, 'bin/go'));
      return build;
    };
    return keepBuild({ store, place }, fetch, () => newest !== undefined && versionOf(executable) === newest);
  });
  return executable;
}

/** Also enforces the time limit. */
function withProgress<Result>(
  name: string,
  { log, signal }: Fetching,
  fetch: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const timeout = AbortSignal.timeout(limitMinutes * minuteMs);
  return withStep(name, log, () => fetch(signal ? AbortSignal.any([timeout, signal]) : timeout));
}
