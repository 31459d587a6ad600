/**
 * Adds what a command needs to node_modules. npm never works in that folder itself: it would remove the other commands'
 * packages, and an interruption could break a running site. Like the rest of this folder, this file runs on the
 * machine's own Node, from 18 on, and imports no library.
 */
'use strict';
const fs = require('node:fs');
const { join } = require('node:path');
const { isDeepStrictEqual } = require('node:util');
const { withStep } = require('../build/progress.cjs');
const { missingPackages, nameOf, packagesFor } = require('./lockfile.cjs');
const { tryNewerNode } = require('./newer-node.cjs');
const { moveIn, readInstalled } = require('./node-modules.cjs');
const { openNpm } = require('./npm.cjs');
const { adoptNode, fetchNode, nodeRuns, pinnedNode, rateOwnNode } = require('./pinned-node.cjs');
const { takeTurn } = require('./turn.cjs');
const { inBatches, unpack } = require('./unpack.cjs');

/**
 * @typedef {import('./lockfile.cjs').Packages} Packages
 * @typedef {{ packages: Packages, nodeVersion: string | undefined }} Missing
 */

const purposes = {
  judge: 'the judge',
  author: 'writing katas',
  live: 'live runs',
  site: 'the site',
  all: 'development',
};

/**
 * Resolves to the Node that should run our modules. Writes nothing if nothing is missing.
 * @param {string} root
 * @param {import('./needs.cjs').Needs} needs
 * @param {AbortSignal} signal
 */
async function install(root, needs, signal) {
  const locked = readLocked(root);
  const wanted = packagesFor(locked, needs, thisMachine());
  const pinned = locked['node_modules/node'].version;
  const own = rateOwnNode(root, pinned);
  /** @returns {Missing | undefined} */
  const findMissing = () => {
    const packages = missingPackages({ locked, wanted, installed: readInstalled(root) });
    const lacksNode = own === 'unfit' && ('node_modules/node' in packages || !nodeRuns(pinnedNode(root), pinned));
    if (!lacksNode && Object.keys(packages).length === 0) return undefined;
    return { packages, nodeVersion: lacksNode ? pinned : undefined };
  };
  const chooseNode = async () => {
    const usesPinned = own === 'unfit' || (own === 'older' && (await tryNewerNode(root, pinned, signal)));
    return usesPinned ? pinnedNode(root) : process.execPath;
  };
  if (!findMissing()) return chooseNode();

  // On standard error, so that `npm run --silent grade -- --json` prints only the verdict.
  await withStep(`Installing packages for ${purposes[needs]}`, console.error, async () => {
    const turn = await takeTurn(join(root, 'node_modules'), signal);
    try {
      // The command before us may have brought it all.
      const missing = findMissing();
      if (missing) await add(root, missing, turn, signal);
    } finally {
      turn.end();
    }
  });
  for (const path of Object.keys(wanted).filter((one) => !fs.existsSync(join(root, one))))
    console.error(`Warning: npm could not fetch ${nameOf(path)}. The next command tries again.`);
  return chooseNode();
}

/**
 * @param {string} root
 * @param {Missing} missing
 * @param {Awaited<ReturnType<typeof takeTurn>>} turn
 * @param {AbortSignal} signal
 */
async function add(root, { packages, nodeVersion }, turn, signal) {
  const npm = await openNpm(root, signal);
  const fetching = [
    nodeVersion && fetchNode({ pinned: nodeVersion }, npm, turn.scratch),
    ...inBatches(packages).map((batch) => unpack(batch, npm, turn.scratch)),
  ];
  // No npm may outlive the turn, even if another has failed.
  await Promise.allSettled(fetching);
  const [node, ...batches] = await Promise.all(fetching);
  turn.confirm();
  for (const batch of batches) moveIn(root, batch);
  if (node) adoptNode(root, node);
}

/**
 * @param {string} root
 * @returns {Packages}
 */
function readLocked(root) {
  const read = (file) => {
    try {
      return JSON.parse(fs.readFileSync(join(root, file), 'utf8'));
    } catch {
      throw new Error(`cannot read ${file}; clone the repository or install the package again.`);
    }
  };
  const { packages } = read('package-lock.json');
  const manifest = read('package.json');
  const agreeOn = (kind) => isDeepStrictEqual(manifest[kind] ?? {}, packages?.['']?.[kind] ?? {});
  if (agreeOn('dependencies') && agreeOn('devDependencies')) return packages;
  throw new Error('package.json and package-lock.json are out of sync; run npm install and commit both.');
}

/** @returns {import('./lockfile.cjs').Machine} */
function thisMachine() {
  const libc = process.report.getReport().header.glibcVersionRuntime ? 'glibc' : 'musl';
  return { os: process.platform, cpu: process.arch, libc };
}

module.exports = { install };
