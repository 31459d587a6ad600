import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { init, parse } from 'es-module-lexer';
import { transform } from 'esbuild';
import { expect, it } from 'vitest';
import { addresses } from '#contract/access/addresses.ts';
import { serverActions } from '#contract/access/server-actions.ts';
import { apiRoot } from '#contract/api/errors.ts';
import { descriptionPath, operations, type Operation } from '#contract/api/operations.ts';
import { hotRoutes } from '../hot/routes.ts';
import { addressOf } from './testing/address-of.ts';

const app = join(import.meta.dirname, '../../..');
const files = readdirSync(app, { recursive: true, encoding: 'utf8' }).map((file) => file.replaceAll('\\', '/'));

/** The names that a module exports, excluding types. */
async function exportsOf(file: string): Promise<string[]> {
  await init();
  const { code } = await transform(readFileSync(join(app, file), 'utf8'), { loader: 'ts' });
  return parse(code)[1].flatMap((one) => ('name' in one ? [one.name] : []));
}

/** An operation's key in contract/access/addresses.ts. */
const addressOfOperation = ({ method, path }: Operation): string =>
  `${method} ${apiRoot}${path.replaceAll(/\{(\w+)\}/g, '[$1]')}`;

it('the access table lists every page and route, and each has one implementation', async () => {
  const found = Object.keys(hotRoutes);
  for (const file of files) {
    const address = /(^|\/)(page\.tsx|route\.ts)$/.test(file) ? addressOf(file) : null;
    if (address === null) continue;
    if (file.endsWith('page.tsx')) found.push(address);
    else if (address === `${apiRoot}/[[...path]]`)
      found.push(`GET ${descriptionPath}`, ...Object.values(operations).map(addressOfOperation));
    else {
      const methods = (await exportsOf(file)).filter((name) => /^[A-Z]+$/.test(name));
      found.push(...methods.map((method) => `${method} ${address}`));
    }
  }
  expect(Object.keys(addresses).toSorted()).toEqual(found.toSorted());
});

it('the access table lists every server action', async () => {
  const found: string[] = [];
  for (const file of files.filter((name) => /\.tsx?$/.test(name) && !name.includes('.test.'))) {
    if (!/^\s*'use server';/m.test(readFileSync(join(app, file), 'utf8'))) continue;
    const noun = basename(dirname(file));
    found.push(...(await exportsOf(file)).map((name) => `${noun}/${name}`));
  }
  expect(Object.keys(serverActions).toSorted()).toEqual(found.toSorted());
});
