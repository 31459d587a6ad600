import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isAlive } from '#prisma/process-identity.ts';
import { ensure, isUpToDate, type Product, workFolderOf } from './ensure.ts';
import { together } from './together.ts';

const quiet = (): void => {};

/** An outdated product. Its tool notes its process id, generates a file, and then runs `ending`. */
function toyProduct(ending = '') {
  const top = fs.mkdtempSync(join(tmpdir(), 'quorum-dojo-product-'));
  const folder = join(top, 'product');
  fs.mkdirSync(folder);
  fs.writeFileSync(join(folder, 'client'), 'old');
  const script = `
    process.chdir(process.argv[1]);
    fs.mkdirSync('generated');
    fs.writeFileSync('generated/client', 'new');
    fs.writeFileSync(process.argv[2] + '/' + process.pid, '');
    ${ending}`;
  const product: Product = {
    doing: 'Making a toy',
    stamp: join(folder, 'stamp'),
    inputs: [],
    prepare: (scratch) => ['-e', script, scratch, top],
    env: {},
  };
  onTestFinished(() => [top, workFolderOf(product)].forEach((path) => fs.rmSync(path, { recursive: true })));
  const pids = (): number[] => fs.readdirSync(top).map(Number).filter(Number.isInteger);
  return { product, client: join(folder, 'client'), pids };
}

test('two commands that need one product at once build it once', async () => {
  const { product, pids } = toyProduct();
  await Promise.all([ensure(product, quiet), ensure(product, quiet)]);
  expect(pids()).toHaveLength(1);
  expect(isUpToDate(product)).toBe(true);
});

test('a build replaces the generated files, and never writes into one that a site is reading', async () => {
  const { product, client } = toyProduct();
  await using reading = await fs.promises.open(client);
  await ensure(product, quiet);
  expect(await reading.readFile('utf8')).toBe('old');
  expect(fs.readFileSync(client, 'utf8')).toBe('new');
});

test('a build removes a module that it no longer generates', async () => {
  const { product, client } = toyProduct();
  fs.writeFileSync(join(dirname(client), 'former.ts'), '');
  await ensure(product, quiet);
  expect(fs.readdirSync(dirname(client)).sort()).toEqual(['client', 'stamp']);
});

test('a failed build ends the builds beside it, gives its own error and keeps the old files', async () => {
  const endless = toyProduct('setInterval(() => {}, 1000)');
  const failing = toyProduct('console.error("no glue"); process.exit(1)');
  const building = together([
    (signal) => ensure(endless.product, quiet, signal),
    async (signal) => {
      await vi.waitUntil(() => endless.pids().length > 0, 20_000);
      await ensure(failing.product, quiet, signal);
    },
  ]);
  await expect(building).rejects.toThrow('making a toy failed:\nno glue');
  expect(endless.pids().map(isAlive)).toEqual([false]);
  for (const { product, client } of [endless, failing]) {
    expect(isUpToDate(product)).toBe(false);
    expect(fs.readFileSync(client, 'utf8')).toBe('old');
  }
});

test('Ctrl-C ends a build, and the wait for another command’s build', async () => {
  const { product, pids } = toyProduct('setInterval(() => {}, 1000)');
  const stopping = new AbortController();
  const branch = (signal: AbortSignal) => ensure(product, quiet, signal);
  const building = together([branch, branch], stopping.signal);
  await vi.waitUntil(() => pids().length > 0, 20_000);
  stopping.abort();
  await expect(building).rejects.toMatchObject({ name: 'AbortError' });
  expect(pids().map(isAlive)).toEqual([false]);
});
