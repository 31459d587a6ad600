/** The Node that package.json pins. Install scripts stay off, so we fetch it ourselves. */
'use strict';
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { dirname, join } = require('node:path');
const { linkProgram } = require('./node-modules.cjs');

/** The first release of the pinned major version that has `import.meta.main` and runs TypeScript without a warning. */
const leastMinor = 3;

/** Where the install script of `node` would put it. @param {string} root */
const pinnedNode = (root) => join(root, 'node_modules/node/bin/node');

/**
 * isolated-vm needs the major version's ABI, not a patch level.
 * @param {string} version
 * @param {string} pinned
 */
const versionServes = (version, pinned) =>
  parseInt(version, 10) === parseInt(pinned, 10) && Number(version.split('.')[1]) >= leastMinor;

/**
 * Whether the Node that runs this can stand in for the pinned one. An `older` one can, but may lack security fixes. Some
 * distributions build Node without TypeScript or without ICU's data.
 * @param {string} root
 * @param {string} pinned
 * @returns {'current' | 'older' | 'unfit'}
 */
function rateOwnNode(root, pinned) {
  const isWhole = Boolean(process.features.typescript) && process.config.variables.icu_small === false;
  // npm puts a fetched Node first on the path, and an upgrade replaces that file.
  const isFetched = fs.existsSync(pinnedNode(root)) && fs.realpathSync(pinnedNode(root)) === process.execPath;
  if (isFetched || !isWhole || !versionServes(process.versions.node, pinned)) return 'unfit';
  return process.versions.node.localeCompare(pinned, 'en', { numeric: true }) < 0 ? 'older' : 'current';
}

/**
 * @param {string} file
 * @param {string} pinned
 */
function nodeRuns(file, pinned) {
  if (file === process.execPath) return fs.existsSync(file) && versionServes(process.versions.node, pinned);
  const { status, stdout } = spawnSync(file, ['--version'], { encoding: 'utf8' });
  return status === 0 && versionServes(stdout.slice(1), pinned);
}

/**
 * Resolves to this platform's Node, inside `scratch`. Each platform is published separately, so a registry may lack
 * the pinned release for this one. An earlier release then serves.
 * @param {{ pinned: string, newerThan?: string }} wanted
 * @param {import('./npm.cjs').Npm} npm
 * @param {string} scratch
 */
async function fetchNode({ pinned, newerThan }, npm, scratch) {
  const major = parseInt(pinned, 10);
  const platform = `${process.platform}-${process.arch}`;
  const name = platform === 'darwin-arm64' ? `node-bin-${platform}` : `node-${platform}`;
  const fetchRelease = async (range) => {
    const folder = fs.mkdtempSync(join(scratch, 'node-'));
    await npm.install(folder, [`${name}@${range}`]);
    return join(folder, 'node_modules', name, 'bin/node');
  };
  const file = await fetchRelease(pinned)
    .catch((error) => {
      if (!/\bcode (ETARGET|E404)\b/.test(error.output)) throw error;
      const least = newerThan ? `>${newerThan}` : `>=${major}.${leastMinor}.0`;
      return fetchRelease(`${least} <${pinned}`);
    })
    .catch((error) => {
      error.message += ` If the registry lacks Node.js for this machine, install the latest Node.js ${major} yourself.`;
      throw error;
    });
  if (nodeRuns(file, pinned)) return file;
  throw new Error(
    `the judge needs Node.js ${pinned}, which does not run on this system; use Debian 12, Ubuntu 22.04 or later, on the machine or in a container.`,
  );
}

/**
 * @param {string} root
 * @param {string} fetched
 */
function adoptNode(root, fetched) {
  linkProgram(root, 'node', pinnedNode(root));
  fs.mkdirSync(dirname(pinnedNode(root)), { recursive: true });
  fs.renameSync(fetched, pinnedNode(root));
}

module.exports = { adoptNode, fetchNode, nodeRuns, pinnedNode, rateOwnNode };
