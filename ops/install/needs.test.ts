import { globSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { root } from '../build/root.ts';
import { librariesUsed } from './testing/libraries-used.ts';

const require = createRequire(import.meta.url);
const { missingPackages, packagesFor } = require('./lockfile.cjs');
const { needsByModule, needsOf } = require('./needs.cjs');
const { inBatches } = require('./unpack.cjs');
const locked = require('../../package-lock.json').packages;

const linux = { os: 'linux', cpu: 'x64', libc: 'glibc' };
const namesFor = (needs: string, machine = linux): string[] =>
  Object.keys(packagesFor(locked, needs, machine)).map((path) => path.replace('node_modules/', ''));

/** The files that the judge and Next find by convention. */
const suites = ['content/katas/*/{suite,suite/static,facade}/index.ts', 'content/katas/*/suite/parts/*.ts'];
const pages = ['app/**/*.{ts,tsx}', 'instrumentation-client.ts'];
/** `live` has no sandbox, so its parser also does without walls if their trial lacks a library. */
const walls = ['grader/sandbox/confine/choose-step.ts', 'grader/sandbox/confine/code-paths.ts'];
/** Only an author's commands and the site's workers check types. */
const typeCheck = ['grader/sandbox/type-check/type-process.ts'];

it.each([
  { needs: 'judge', found: suites, unused: typeCheck, sample: ['isolated-vm', 'pyodide', 'libpg-query'] },
  { needs: 'author', found: suites, sample: ['isolated-vm', 'typescript'] },
  { needs: 'live', found: [], unused: walls, sample: ['etcd3', 'pg'] },
  {
    needs: 'site',
    found: [...suites, ...pages],
    sample: ['prisma', 'nodemailer', 'postal-mime', 'browser-basedpyright'],
  },
])(
  'the $needs commands get every library that their code imports, reads or starts',
  ({ needs, found, unused, sample }) => {
    const modules = Object.keys(needsByModule).filter((path) => needsByModule[path] === needs);
    const others = globSync(found, { cwd: root }).filter((path) => !/\.test\.|\/testing\//.test(path));
    const used = librariesUsed([...modules, ...others], unused);
    const installed = namesFor(needs);
    expect([...used].filter(([name]) => !installed.includes(name))).toEqual([]);
    expect([...used.keys()]).toEqual(expect.arrayContaining(sample));
  },
);

it.each([
  [
    'judge',
    ['node-gyp-build', '@esbuild/linux-x64'],
    /next|prisma|postgres|monaco|pyright|etcd|grpc|zookeeper|typescript/,
  ],
  [
    'live',
    ['@grpc/grpc-js', 'node-zookeeper-client', '@redis/client', 'pg-protocol'],
    /next|prisma|pyodide|isolated-vm/,
  ],
  // Next would install the first three itself, and change package.json.
  ['site', ['typescript', '@types/node', '@types/react', ...namesFor('judge')], /playwright|vite|oxlint|stryker|grpc/],
  ['all', ['vite', ...Object.keys(locked[''].devDependencies)], /pglite/],
])('the set "%s" holds its libraries’ dependencies, and nothing foreign', (needs, held, foreign) => {
  expect(namesFor(needs)).toEqual(expect.arrayContaining(held));
  expect(namesFor(needs).filter((name) => foreign.test(name))).toEqual([]);
});

it.each([
  ['linux-x64-gnu', linux],
  ['linux-arm64-musl', { os: 'linux', cpu: 'arm64', libc: 'musl' }],
  ['darwin-arm64', { os: 'darwin', cpu: 'arm64', libc: 'musl' }],
])('a %s machine gets only its own binaries', (platform, machine) => {
  expect(namesFor('site', machine).filter((name) => name.startsWith('@next/swc-'))).toEqual([`@next/swc-${platform}`]);
});

it('a read-only folder and the container get every command’s packages', () => {
  expect(needsOf('ops/build.ts')).toBe('all');
  expect(readFileSync(`${root}/Dockerfile`, 'utf8')).toContain('RUN npm run build');
});

it('the tests replace none of the site’s packages', () => {
  const installed = packagesFor(locked, 'site', linux);
  const added = missingPackages({ locked, wanted: packagesFor(locked, 'all', linux), installed });
  expect(Object.keys(added).filter((path) => path in installed)).toEqual([]);
});

it('a package is outdated if it holds one that the lockfile has dropped', () => {
  const wanted = packagesFor(locked, 'judge', linux);
  const installed = { ...wanted, 'node_modules/acorn-walk/node_modules/acorn': { version: '1.0.0' } };
  expect(Object.keys(missingPackages({ locked, wanted, installed }))).toEqual(['node_modules/acorn-walk']);
});

it('every package is in exactly one batch', () => {
  const wanted = packagesFor(locked, 'all', linux);
  expect(inBatches(wanted).flatMap(Object.keys).toSorted()).toEqual(Object.keys(wanted).toSorted());
});

it('two cores share the largest packages', () => {
  const largest = ['next', 'lucide-react', 'monaco-editor'];
  const shares = inBatches(packagesFor(locked, 'site', linux), 2).map((batch: object) =>
    largest.filter((name) => `node_modules/${name}` in batch).join(', '),
  );
  expect(shares.toSorted()).toEqual(['lucide-react, monaco-editor', 'next']);
});
