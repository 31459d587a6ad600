/** A machine with a real Go of a newer version, whose module proxy is a folder. Nothing here reaches a network. */
import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { zipSync } from 'fflate';
import { onTestFinished } from 'vitest';
import { goRelease, goVersion } from '#grader/sandbox/go/toolchain/index.ts';
import { emptyMachine } from '#prisma/embedded/builds/testing/machine.ts';
import type { Go } from '../find-go.ts';

/** Contents by their paths below GOROOT. */
type Release = Record<string, Uint8Array>;

export function settingOf({ executable }: Go, name: string): string {
  const env = { ...process.env, GOTOOLCHAIN: 'local', GOROOT: '' };
  return execFileSync(executable, ['env', name], { env, encoding: 'utf8' }).trim();
}

/** Only says its version and its folder. */
export const tinyRelease: Release = {
  'bin/go': Buffer.from(`#!/bin/sh\n[ $1 = env ] && echo "$GOROOT" || echo go version go${goRelease}\n`),
  'bin/gofmt': Buffer.of(),
  'lib/empty': Buffer.of(),
  'pkg/tool/empty': Buffer.of(),
};

/** A program can take another name of the same length, except on macOS, which would not run the changed program. */
export function canPassForPinned(go: Go): boolean {
  const own = settingOf(go, 'GOVERSION');
  return process.platform === 'darwin' ? own === `go${goRelease}` : own.length === `go${goRelease}`.length;
}

/**
 * This Go under the pinned release's name, because conda-forge may have only another patch release. A module may hold
 * no other module, so Go publishes itself with each go.mod renamed.
 */
export function wholeRelease(go: Go): Release {
  const root = settingOf(go, 'GOROOT');
  const own = settingOf(go, 'GOVERSION');
  const renamed = (path: string): Buffer =>
    Buffer.from(readFileSync(join(root, path), 'latin1').replaceAll(own, `go${goRelease}`), 'latin1');
  const exclude = ['**/testdata/**', '**/*_test.go', 'src/cmd/**'];
  return Object.fromEntries(
    globSync(['VERSION', '{bin,lib,pkg,src}/**'], { cwd: root, exclude })
      .filter((path) => statSync(join(root, path)).isFile())
      .map((path) => [path.replace(/\/go\.mod$/, '/_go.mod'), renamed(path)]),
  );
}

/** The proxy offers `release` as the pinned one. `fetched` is where Go will put its executable. */
export function machineWithNewerGo(go: Go, release: Release) {
  const { top, machine } = emptyMachine();
  // Go makes its module cache read-only.
  onTestFinished(() => void execFileSync('chmod', ['-R', 'u+w', top]));
  const version = `v0.0.1-go${goRelease}.${settingOf(go, 'GOHOSTOS')}-${settingOf(go, 'GOHOSTARCH')}`;
  const module = `golang.org/toolchain@${version}`;
  const proxy = join(top, 'proxy');
  const versions = join(proxy, 'golang.org/toolchain/@v');
  const files = Object.fromEntries(Object.entries(release).map(([path, bytes]) => [`${module}/${path}`, bytes]));
  mkdirSync(versions, { recursive: true });
  writeFileSync(join(versions, `${version}.zip`), zipSync(files, { level: 0 }));
  const env = {
    PATH: copyAsNewer(go, join(top, "Ada's Go")),
    GOMODCACHE: join(top, 'modules'),
    GOPROXY: pathToFileURL(proxy).href,
    // Go accepts this for a release only if its one proxy is a folder.
    GOSUMDB: 'off',
  };
  return { proxy, fetched: join(env.GOMODCACHE, module, 'bin/go'), machine: { ...machine, env } };
}

/** A Go never fetches its own release, so this copy of the command calls itself 1.99. Returns its folder. */
function copyAsNewer(go: Go, root: string): string {
  const own = settingOf(go, 'GOVERSION');
  const program = readFileSync(join(settingOf(go, 'GOROOT'), 'bin/go'), 'latin1');
  const copy = join(root, 'bin/go');
  // The command recognises its root by pkg/tool.
  for (const folder of ['bin', 'pkg/tool']) mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(copy, program.replaceAll(own, own.replace(goVersion, '1.99')), { encoding: 'latin1', mode: 0o755 });
  // macOS runs a changed program only once it is signed again.
  if (process.platform === 'darwin') execFileSync('codesign', ['--force', '--sign', '-', copy]);
  return join(root, 'bin');
}
