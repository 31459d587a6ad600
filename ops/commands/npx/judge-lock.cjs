/** The part of the lockfile that `grade` or `live` needs: a tenth of the site's, with the very same versions. */
'use strict';

/** @typedef {{ packages: Record<string, Record<string, any>> }} Lock */

const judgePackages = [
  '@astral-sh/ruff-wasm-web',
  '@noble/hashes',
  'acorn',
  'acorn-walk',
  'es-module-lexer',
  'esbuild',
  'iconv-lite',
  'isolated-vm',
  'libpg-query',
  'node',
  'prettier',
  'pyodide',
  'zod',
];

/** `live` reads a source as the judge does, but runs it with the servers' clients instead of a sandbox. */
const livePackages = [
  '@noble/hashes',
  '@redis/client',
  'es-module-lexer',
  'esbuild',
  'etcd3',
  'iconv-lite',
  'node',
  'node-zookeeper-client',
  'pg',
  'zod',
];

/**
 * Where Node finds `name` from the package at `path`.
 * @param {Lock} lock
 * @param {string} path
 * @param {string} name
 * @returns {string | undefined}
 */
function locate(lock, path, name) {
  const here = `${path && `${path}/`}node_modules/${name}`;
  if (here in lock.packages) return here;
  if (path === '') return undefined;
  return locate(lock, path.slice(0, Math.max(path.lastIndexOf('/node_modules/'), 0)), name);
}

/**
 * @param {Lock} lock
 * @param {'judge' | 'live'} needs
 * @returns {Lock}
 */
function judgeLock(lock, needs = 'judge') {
  const names = needs === 'live' ? livePackages : judgePackages;
  const top = lock.packages[''];
  const devDependencies = Object.fromEntries(names.map((name) => [name, top.devDependencies[name]]));
  const kept = new Set(names.map((name) => `node_modules/${name}`));
  // A set's loop also visits what is added on the way.
  for (const path of kept) {
    const { dependencies, optionalDependencies } = lock.packages[path];
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
      const found = locate(lock, path, name);
      if (found) kept.add(found);
    }
  }
  const packages = Object.fromEntries(Object.entries(lock.packages).filter(([path]) => kept.has(path)));
  return { ...lock, packages: { '': { ...top, devDependencies }, ...packages } };
}

module.exports = { judgeLock, judgePackages };
