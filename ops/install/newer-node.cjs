/** Fetches the pinned Node for a machine whose own is older, but would work. A failure therefore stops no command. */
'use strict';
const fs = require('node:fs');
const { join } = require('node:path');
const { withStep } = require('../build/progress.cjs');
const { openNpm } = require('./npm.cjs');
const { adoptNode, fetchNode, nodeRuns, pinnedNode } = require('./pinned-node.cjs');
const { takeTurn } = require('./turn.cjs');

/** Without a network, npm takes over a minute to give up, which is too long for every command. */
const retryMs = 24 * 60 * 60 * 1000;

/**
 * Resolves to whether a fetched Node is in place.
 * @param {string} root
 * @param {string} pinned
 * @param {AbortSignal} signal
 */
async function tryNewerNode(root, pinned, signal) {
  const isInPlace = () => nodeRuns(pinnedNode(root), pinned);
  if (isInPlace()) return true;
  const failure = join(root, 'node_modules/node/fetch-failed');
  if (Date.now() - (fs.statSync(failure, { throwIfNoEntry: false })?.mtimeMs ?? 0) < retryMs) return false;

  const own = process.versions.node;
  let turn;
  try {
    turn = await takeTurn(join(root, 'node_modules'), signal);
    // The command before us may have brought it.
    if (isInPlace()) return true;
    await withStep(`Fetching Node.js ${pinned}`, console.error, async () => {
      const fetched = await fetchNode({ pinned, newerThan: own }, await openNpm(root, signal), turn.scratch);
      turn.confirm();
      adoptNode(root, fetched);
    });
    return true;
  } catch (error) {
    signal.throwIfAborted();
    console.error(
      `Warning: cannot fetch Node.js ${pinned}. Using this machine’s ${own}, which may lack security fixes.`,
    );
    // A read-only folder takes no note, but fails at once anyway.
    await fs.promises.writeFile(failure, error.output ?? error.message).catch(() => undefined);
    return false;
  } finally {
    turn?.end();
  }
}

module.exports = { tryNewerNode };
