// @slow
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { goRelease, UnfitGo } from '#grader/sandbox/go/toolchain/index.ts';
import { emptyMachine, writeScript } from '#prisma/embedded/builds/testing/machine.ts';
import { keptFolder } from './fetch-go.ts';
import { findGo, withGo, type Go } from './find-go.ts';
import { root } from './root.ts';

const saying = (version: string) => `echo go version go${version} linux/amd64`;
const quiet = () => undefined;

/** `programs` are the scripts on its PATH. */
function machineWith(programs: Record<string, string>) {
  const { top, store, machine } = emptyMachine();
  const bin = join(top, 'bin');
  for (const [name, script] of Object.entries(programs)) writeScript(bin, name, script);
  return { top, bin, store, machine: { ...machine, env: { PATH: bin } } };
}

/** Its newest Go is older than the pinned release. */
const micromamba = `PATH=/usr/bin:/bin
case "$*" in *go-nocgo=1.26) ;; *) exit 1 ;; esac
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" && printf '#!/bin/sh\\n${saying('1.26.3')}\\n' > "$2/bin/go" && chmod +x "$2/bin/go"`;

async function build({ title }: Go): Promise<string> {
  if (title.startsWith('Go 1.26.9')) throw new UnfitGo('its runtime has changed.');
  return title;
}

/** A Go that answers with the pinned release when it is asked for that. */
function machineWithFetcher(version: string) {
  const fetched = emptyMachine().top;
  const go = `if [ "$GOTOOLCHAIN" = go${goRelease} ]; then echo '${fetched}'; else ${saying(version)}; fi`;
  return { ...machineWith({ go, micromamba }), pinned: writeScript(join(fetched, 'bin'), 'go', saying(goRelease)) };
}

test('the image builds with the pinned release', () => {
  expect(readFileSync(join(root, 'Dockerfile'), 'utf8').match(/golang:[\d.]*/g)).toEqual([`golang:${goRelease}`]);
});

test.each(['1.27.1', '1.28rc1', '1.26.9', '1.21.0'])('Go %s fetches the pinned release', async (version) => {
  const { pinned, machine } = machineWithFetcher(version);
  expect(await withGo(build, quiet, { machine })).toBe(`Go ${goRelease} from ${pinned}`);
});

test('a later patch release that the hooks fit fetches nothing', async () => {
  const { bin, machine } = machineWithFetcher('1.26.7');
  expect(await withGo(build, quiet, { machine })).toBe(`Go 1.26.7 from ${bin}`);
});

test('a search can do without the module proxy', async () => {
  const { machine } = machineWithFetcher('1.27.1');
  expect(await withGo(build, quiet, { machine, usesModuleProxy: false })).toBe('Go 1.26.3 from conda-forge');
});

test.each([
  ['1.26.7', '1.26.7'],
  ['1.26.9', '1.26.3'],
])('if conda-forge once supplied Go %s, the build uses %s', async (kept, used) => {
  const { store, machine } = machineWith({ micromamba });
  writeScript(join(store, keptFolder, 'bin'), 'go', saying(kept));
  expect(await withGo(build, quiet, { machine })).toBe(`Go ${used} from conda-forge`);
});

test('the build prefers the machine’s Go to conda-forge’s', async () => {
  const { bin, store, machine } = machineWith({ go: saying('1.26.1'), micromamba });
  expect(await findGo(quiet, { machine })).toEqual({ executable: join(bin, 'go'), title: `Go 1.26.1 from ${bin}` });
  expect(existsSync(store)).toBe(false);
});

test('conda-forge’s Go replaces a wrong version, and later works without micromamba', async () => {
  const { machine } = machineWith({ go: saying('1.25.7'), micromamba });
  await expect(findGo(quiet, { machine, fetches: false })).rejects.toThrow('is version 1.25.7');
  expect((await findGo(quiet, { machine })).title).toBe('Go 1.26.3 from conda-forge');
  expect((await findGo(quiet, { machine: { ...machine, env: {} } })).title).toBe('Go 1.26.3 from conda-forge');
});

test('the build skips a Go whose runtime it cannot patch, and says why if there is no other', async () => {
  const go = saying('1.26.9');
  expect(await withGo(build, quiet, machineWith({ go, micromamba }))).toBe('Go 1.26.3 from conda-forge');
  await expect(withGo(build, quiet, machineWith({ go }))).rejects.toThrow('is unfit (its runtime has changed)');
});

test('the build finds the Go that it last used, even outside PATH', async () => {
  const { top, machine } = machineWith({});
  const preferred = join(writeScript(join(top, 'sdk'), 'go', saying('1.26.3')), 'go');
  expect((await findGo(quiet, { machine, preferred })).executable).toBe(preferred);
});

test.each([
  [{}, /^found no usable Go 1\.26: micromamba is not on PATH, so conda-forge cannot supply it\. Install Go 1\.26/],
  [{ go: saying('1.26rc1') }, /is version 1\.26rc1; fetching Go 1\.26\.\d+ with \S+ failed/],
  [{ go: saying('1.20.14') }, /is version 1\.20\.14; micromamba.* put it on PATH\.$/],
  [{ go: 'exit 1' }, /does not run; micromamba/],
  [{ micromamba: 'echo "critical libmamba No network"; exit 1' }, /from conda-forge failed \(No network\)\./],
])('a machine with %o is refused in one line', async (programs, line) => {
  await expect(findGo(quiet, machineWith(programs))).rejects.toThrow(line);
});
