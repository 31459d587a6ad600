// @slow
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterEach, expect, test as base, vi } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { isFull } from '#contract/testing/depth.ts';
import { buildToolchain, goRelease, layOutModule } from '#grader/sandbox/go/toolchain/index.ts';
import { emptyMachine } from '#prisma/embedded/builds/testing/machine.ts';
import { ensureGo } from './ensure-go.ts';
import { findGo, type Go, NoGo } from './find-go.ts';
import { canPassForPinned, machineWithNewerGo, settingOf, tinyRelease, wholeRelease } from './testing/go-proxy.ts';
import { tryFindGo } from './try-go.ts';

const quiet = () => undefined;
afterEach(() => vi.unstubAllEnvs());

/** The mark promises only a built toolchain, which may have outlived its Go. */
const test = base.extend<{ go: Go }>({
  async go({ skip }, provide) {
    const go = await tryFindGo(quiet);
    await provide(go instanceof NoGo ? skip(go.message) : go);
  },
});

test('a newer Go fetches the pinned release once, even if it is set to use only itself @go', async ({ go }) => {
  const { proxy, fetched, machine } = machineWithNewerGo(go, tinyRelease);
  const env = { ...machine.env, GOTOOLCHAIN: 'local', GO111MODULE: 'off', GOROOT: '/nowhere' };
  const search = { machine: { ...machine, env }, fetches: false };
  expect((await findGo(quiet, search)).executable).toBe(fetched);
  rmSync(proxy, { recursive: true });
  expect((await findGo(quiet, search)).executable).toBe(fetched);
});

test('a failed fetch gives Go’s reason, and a command that works @go', async ({ go }) => {
  const { fetched, machine } = machineWithNewerGo(go, tinyRelease);
  const offline = { ...machine, env: { ...machine.env, GOPROXY: 'off' } };
  const message = await findGo(quiet, { machine: offline }).then(() => '', String);
  expect(message).toMatch(/ failed \(download go\S+ for \S+: toolchain not available\)/);
  const script = `${message.split('run: ')[1]}; command -v go`;
  const env = { ...machine.env, NODE_ENV: 'test' } as const;
  expect(execFileSync('/bin/sh', ['-c', script], { env, encoding: 'utf8', stdio: 'pipe' })).toBe(`${fetched}\n`);
});

test('the build refuses a release that Go cannot verify @go', async ({ go }) => {
  const { machine } = machineWithNewerGo(go, tinyRelease);
  // Go rejects this malformed key before it looks for a server.
  const env = { ...machine.env, GOSUMDB: 'not a key' };
  await expect(findGo(quiet, { machine: { ...machine, env } })).rejects.toThrow(/verifying .*invalid GOSUMDB/);
});

test('a Go below the module cache takes the hooks @go', async ({ go }) => {
  vi.stubEnv('GOMODCACHE', dirname(settingOf(go, 'GOROOT')));
  const module = await layOutModule(go.executable, [], emptyMachine().top);
  expect(await module.go('wasm', 'list', '-f={{.GoFiles}}', 'runtime')).toContain('dojo_life.go');
});

test('a built toolchain needs no Go @go', async () => {
  await expect(ensureGo(quiet, emptyMachine())).resolves.toBeUndefined();
});

if (isFull)
  test('a whole Go from the module proxy builds the toolchain @go', async ({ go, skip }) => {
    skip(!canPassForPinned(go), `It needs exactly Go ${goRelease}.`);
    const { fetched, machine } = machineWithNewerGo(go, wholeRelease(go));
    vi.stubEnv('GOMODCACHE', machine.env.GOMODCACHE);
    expect((await findGo(quiet, { machine })).executable).toBe(fetched);
    await expect(buildToolchain(fetched, suiteFiles())).resolves.toBeUndefined();
  });
