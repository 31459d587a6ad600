/** Lays out our Go code as a module, for the `go` command. That command never sees a learner's code. */
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { GoKata } from '#contract/judge/judged-kata.ts';
import { goVersion, hooked, hooks, requireVersion, UnfitGo, unfitRuntime } from './hooks.ts';
import { kataSources, ownPackages, ownSources, type Sources } from './sources.ts';

export interface GoModule {
  /** Such as `go1.26.3`. */
  release: string;
  toolFolder: string;
  /**
   * Runs `go VERB` in the module and returns what it printed. `wasm` is WebAssembly with the hooked runtime, and
   * `host` is this machine. Rejects with Go's own words.
   */
  go(target: 'wasm' | 'host', verb: string, ...args: string[]): Promise<string>;
}

/** Nothing of the operator's own settings may change what is built, and nothing is downloaded. */
const plainSettings = {
  GOENV: 'off',
  GOTOOLCHAIN: 'local',
  GOPROXY: 'off',
  GOWORK: 'off',
  GO111MODULE: 'on',
  CGO_ENABLED: '0',
  GOFLAGS: '',
  GOEXPERIMENT: '',
  GOFIPS140: '',
  GOWASM: '',
  GOROOT: '',
  GOOS: '',
  GOARCH: '',
  // The compiler spends a third of its time on garbage otherwise.
  GOGC: '400',
};

/** `folder` must be empty. Throws `UnfitGo`. */
export async function layOutModule(
  executable: string,
  katas: readonly GoKata[],
  folder: string,
  signal?: AbortSignal,
): Promise<GoModule> {
  if (process.platform === 'win32') throw new UnfitGo('The judge cannot compile Go on Windows. Use WSL or Docker.');
  const run = async (args: string[], more: Record<string, string>): Promise<string> => {
    const options = { cwd: folder, env: { ...process.env, ...plainSettings, ...more }, signal, maxBuffer: 2 ** 24 };
    return (await promisify(execFile)(executable, args, options)).stdout;
  };
  const told = await run(['env', 'GOVERSION', 'GOROOT', 'GOTOOLDIR', 'GOCACHE'], {});
  const [release = '', root = '', toolFolder = '', cache = ''] = told.split('\n');
  requireVersion(release);

  const overlay: Record<string, string> = { ...ownSources('runtime') };
  for (const file of Object.keys(hooks)) {
    const text = await readFile(join(root, 'src', file), 'utf8').catch(() => undefined);
    if (text === undefined) throw unfitRuntime(release, join(root, 'src', file), 'no such file');
    overlay[file] = hooked(release, file, text);
  }
  // The `go` command ignores a folder whose name starts with an underscore.
  const kept = join(folder, '_overlay');
  const replaced = Object.keys(overlay).map((path) => [join(root, 'src', path), join(kept, path)] as const);
  await writeAll(kept, overlay);
  await writeAll(folder, {
    'go.mod': `module dojo\n\ngo ${goVersion}\n`,
    'overlay.json': JSON.stringify({ Replace: Object.fromEntries(replaced) }),
    ...Object.fromEntries([...ownPackages.map(ownSources), ...katas.map(kataSources)].flatMap(Object.entries)),
  });

  // A service's user may have no home, and so no cache.
  const usable =
    cache !== 'off' &&
    (await mkdir(cache, { recursive: true }).then(
      () => true,
      () => false,
    ));
  const cached = {
    GOCACHE: usable ? cache : join(folder, '_cache'),
    // Go refuses an overlay below its module cache, which is where it keeps the releases that it has fetched.
    GOMODCACHE: join(folder, '_modules'),
  };
  const flags = ['-trimpath', '-buildvcs=false', '-gcflags=all=-dwarf=false'];
  return {
    release,
    toolFolder,
    go: (target, verb, ...args) =>
      target === 'host'
        ? run([verb, ...flags, ...args], cached)
        : run([verb, ...flags, '-overlay=overlay.json', ...args], { ...cached, GOOS: 'wasip1', GOARCH: 'wasm' }),
  };
}

async function writeAll(folder: string, files: Sources): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
}
