// The real npm, against a registry on this machine. @slow
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { type Locked, ToyClone } from './testing/toy-clone.ts';

const version = process.versions.node;
const env = { NODE_ENV: 'production', NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE };

/** The project's settings name the registry. The user's add a token, and another registry for one scope. */
async function cloneWithRegistry(tarballs: string) {
  const files = new Map<string, Buffer | string>();
  const requests: string[] = [];
  const server = createServer(({ url, headers }, response) => {
    const path = decodeURIComponent(url!);
    requests.push(path);
    if (headers.authorization !== 'Bearer sesame') response.writeHead(401).end();
    else response.writeHead(files.has(path) ? 200 : 404).end(files.get(path));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const host = `//127.0.0.1:${(server.address() as AddressInfo).port}`;

  const clone = new ToyClone({});
  const locked: Locked = {};
  for (const name of ['node', '@noble/hashes', 'vitest']) {
    const home = `/${name.startsWith('@') ? 'scoped' : 'main'}/${name}`;
    const path = `${home}/${tarballs}/${name.split('/').at(-1)}-${version}.tgz`;
    const bin = name === '@noble/hashes' ? { hash: 'program' } : undefined;
    clone.write('package/package.json', { name, version, bin });
    clone.write('package/program', '#!/bin/sh\necho hashed');
    const tarball = execFileSync('tar', ['-czf', '-', 'package'], { cwd: clone.root });
    const integrity = `sha512-${createHash('sha512').update(tarball).digest('base64')}`;
    const dist = { tarball: `http:${host}${path}`, integrity };
    files.set(path, tarball).set(home, JSON.stringify({ name, versions: { [version]: { name, version, dist } } }));
    locked[name] = { version, integrity, bin };
  }
  clone.lock(locked);
  clone.write('.npmrc', `registry=http:${host}/main/\npackage-lock=false`);
  const users = [
    `registry=http:${host}/overridden/`,
    `@noble:registry=http:${host}/scoped`,
    `${host}/:_authToken=sesame`,
  ];
  clone.write('home/.npmrc', [...users, 'audit=false', 'update-notifier=false'].join('\n'));
  return { clone, locked, requests };
}

it('a command asks the configured registries only for tarballs, and a plain npm install adds the rest', async () => {
  const { clone, requests } = await cloneWithRegistry('-');
  expect(await clone.run('grade', env)).toMatchObject({ code: 0 });
  expect(requests.toSorted()).toEqual([
    `/main/node/-/node-${version}.tgz`,
    `/scoped/@noble/hashes/-/hashes-${version}.tgz`,
  ]);
  expect(execFileSync(clone.at('node_modules/.bin/hash'), { encoding: 'utf8' })).toBe('hashed\n');

  const { stdout } = await clone.spawn('npm', ['install', '--package-lock', '--include=dev'], env);
  expect(stdout).toContain('added 1 package in');
  expect(await clone.run('test', env)).toMatchObject({ code: 0, stderr: '' });
});

it('a command installs from a registry that keeps its tarballs elsewhere, and warns of a missing optional one', async () => {
  const { clone, locked } = await cloneWithRegistry('elsewhere');
  const node = { ...locked['node']!, optionalDependencies: { absent: version } };
  clone.lock({ ...locked, node, absent: { version, optional: true } });
  expect(await clone.run('grade', env)).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('could not fetch absent.'),
  });
  expect(clone.read('node_modules/@noble/hashes/package.json')).toContain(version);
});

it('a command refuses a tarball that does not match the lockfile’s hash', async () => {
  const { clone, locked } = await cloneWithRegistry('-');
  clone.lock({ node: locked['vitest']! });
  expect(await clone.run('grade', env)).toMatchObject({ code: 1, stderr: expect.stringContaining('EINTEGRITY') });
  expect(clone.read('node_modules/node/package.json')).toBe('');
});
