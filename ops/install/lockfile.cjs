/** Narrows the lockfile to what a command needs on this machine, with the very same versions in the same places. */
'use strict';
const { librariesFor, neverLoaded } = require('./needs.cjs');

/**
 * @typedef {Record<string, Record<string, any>>} Packages A lockfile's entries, by path.
 * @typedef {{ os: string, cpu: string, libc: string }} Machine
 */

const nesting = '/node_modules/';

/** @param {string} path */
const nameOf = (path) => `/${path}`.split(nesting).at(-1);
/** The package that holds this one in its own node_modules, or '' for the project. @param {string} path */
const parentOf = (path) => path.slice(0, Math.max(path.lastIndexOf(nesting), 0));
/** The top-level folder that a package is, or lies in. Such a folder is installed whole. @param {string} path */
const folderOf = (path) => path.split(nesting)[0];

/**
 * @param {Packages} packages
 * @param {(path: string) => boolean} isKept
 * @returns {Packages}
 */
const only = (packages, isKept) => Object.fromEntries(Object.entries(packages).filter(([path]) => isKept(path)));

/**
 * Where Node finds `name` from the package at `path`.
 * @param {Packages} locked
 * @param {string} path
 * @param {string} name
 * @returns {string | undefined}
 */
function locate(locked, path, name) {
  const here = `${path && `${path}/`}node_modules/${name}`;
  if (here in locked) return here;
  return path === '' ? undefined : locate(locked, parentOf(path), name);
}

/**
 * A package lists the platforms that it runs on, or with `!` those that it does not.
 * @param {Packages[string]} entry
 * @param {Machine} machine
 */
const runsOn = (entry, machine) =>
  Object.entries(machine).every(([trait, ours]) => {
    const listed = [entry[trait] ?? []].flat();
    return listed.includes(ours) || listed.every((one) => one.startsWith('!') && one !== `!${ours}`);
  });

/** @param {Packages[string]} entry */
function dependenciesOf({ dependencies, optionalDependencies, peerDependencies = {}, peerDependenciesMeta = {} }) {
  const peers = Object.keys(peerDependencies).filter((name) => !peerDependenciesMeta[name]?.optional);
  return [...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers];
}

/**
 * @param {Packages} locked
 * @param {import('./needs.cjs').Needs} needs
 * @param {Machine} machine
 */
function packagesFor(locked, needs, machine) {
  const all = Object.keys({ ...locked[''].dependencies, ...locked[''].devDependencies });
  const kept = new Set(librariesFor(needs, all).map((name) => `node_modules/${name}`));
  // A set's loop also visits what is added on the way.
  for (const path of kept)
    for (const name of dependenciesOf(locked[path])) {
      const found = locate(locked, path, name);
      if (found && runsOn(locked[found], machine) && !neverLoaded[nameOf(path)]?.test(name)) kept.add(found);
    }
  // A bundled package comes inside its parent's tarball.
  return only(locked, (path) => kept.has(path) && !locked[path].inBundle);
}

/**
 * The wanted packages in those folders that lack one of them, or hold a version that the lockfile does not name.
 * @param {{ locked: Packages, wanted: Packages, installed: Packages }} packages
 */
function missingPackages({ locked, wanted, installed }) {
  const differs = (path) => installed[path]?.version !== locked[path]?.version;
  const folders = new Set(
    Object.keys({ ...wanted, ...installed })
      .filter(differs)
      .map(folderOf),
  );
  return only(wanted, (path) => folders.has(folderOf(path)));
}

/**
 * A lockfile from which npm unpacks just these packages. Each depends only on those inside it, so npm resolves nothing.
 * @param {Packages} packages
 * @param {(name: string) => string | undefined} registryOf With a tarball's address, npm asks for no metadata.
 */
function narrowLock(packages, registryOf) {
  const entries = { '': {} };
  for (const path of Object.keys(packages).sort()) {
    const { name = nameOf(path), version, integrity, bin, optional } = packages[path];
    const registry = registryOf(name)?.replace(/\/$/, '');
    const resolved = registry && `${registry}/${name}/-/${name.split('/').at(-1)}-${version}.tgz`;
    entries[path] = { name, version, resolved, integrity, bin, optional };
    const siblings = (entries[parentOf(path)][optional ? 'optionalDependencies' : 'dependencies'] ??= {});
    siblings[nameOf(path)] = name === nameOf(path) ? version : `npm:${name}@${version}`;
  }
  return { lockfileVersion: 3, packages: entries };
}

module.exports = { folderOf, missingPackages, nameOf, narrowLock, only, packagesFor };
