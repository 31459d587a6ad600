/** Has npm fetch, verify and unpack packages in scratch folders. */
'use strict';
const fs = require('node:fs');
const os = require('node:os');
const { join } = require('node:path');
const { folderOf, nameOf, narrowLock, only } = require('./lockfile.cjs');
const { readInstalled } = require('./node-modules.cjs');

/** @typedef {import('./lockfile.cjs').Packages} Packages */

/** Fewer would not repay the start of another npm. */
const foldersPerBatch = 50;
const batchesMax = 4;

/** These take as long to unpack as this many ordinary packages. The lockfile has no sizes. */
const weights = { next: 180, basedpyright: 80, 'lucide-react': 80, 'monaco-editor': 50, effect: 40 };

/** @param {string} folder */
const weightOf = (folder) => weights[nameOf(folder)] ?? 1;

/**
 * One npm keeps only one core busy, so each core gets a batch of about the same weight.
 * @param {Packages} packages
 * @returns {Packages[]}
 */
function inBatches(packages, cores = os.availableParallelism?.() ?? 1) {
  const folders = [...new Set(Object.keys(packages).map(folderOf))].sort((a, b) => weightOf(b) - weightOf(a));
  const length = Math.min(Math.ceil(folders.length / foldersPerBatch), cores, batchesMax);
  const batches = Array.from({ length }, () => ({ held: new Set(), weight: 0 }));
  for (const folder of folders) {
    const [lightest] = batches.sort((a, b) => a.weight - b.weight);
    lightest.held.add(folder);
    lightest.weight += weightOf(folder);
  }
  return batches.map(({ held }) => only(packages, (path) => held.has(folderOf(path))));
}

/**
 * Tries the tarballs' usual addresses first. A registry may keep them elsewhere, so after any failure npm asks it for
 * them. The result lacks an optional package that npm could not get.
 * @param {Packages} packages
 * @param {import('./npm.cjs').Npm} npm
 * @param {string} scratch
 * @returns {Promise<{ from: string, packages: Packages }>}
 */
async function unpack(packages, npm, scratch) {
  const attempt = async (registryOf, args) => {
    const from = fs.mkdtempSync(join(scratch, 'packages-'));
    const lock = narrowLock(packages, registryOf);
    fs.writeFileSync(join(from, 'package.json'), JSON.stringify(lock.packages['']));
    fs.writeFileSync(join(from, 'package-lock.json'), JSON.stringify(lock));
    await npm.install(from, args);
    const unpacked = readInstalled(from);
    return { from, packages: only(packages, (path) => unpacked[path]?.version === packages[path].version) };
  };
  const quick = await attempt(npm.registryOf, ['--fetch-retries=0']).catch(() => undefined);
  const isWhole = quick && Object.keys(packages).every((path) => path in quick.packages);
  return isWhole ? quick : attempt(() => undefined, []);
}

module.exports = { inBatches, unpack };
