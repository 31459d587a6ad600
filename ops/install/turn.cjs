/**
 * Lets one command install at a time. Each creates a scratch folder, and goes on only if it then sees no other in use.
 * Unlike a lock file, the folder of a killed command can be removed without a race.
 */
'use strict';
const fs = require('node:fs');
const { join } = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');

const scratchName = /^\.install-(\d+)-/;
/** An owner keeps touching its folder, because another process may have its id after a restart. */
const silenceMsMax = 60_000;

/**
 * Waits for our turn. The scratch folder lies in node_modules, as a rename cannot cross file systems.
 * @param {string} modules
 * @param {AbortSignal} signal
 * @returns {Promise<{ scratch: string, confirm(): void, end(): void }>}
 */
async function takeTurn(modules, signal) {
  fs.mkdirSync(modules, { recursive: true });
  for (;;) {
    const scratch = fs.mkdtempSync(join(modules, `.install-${process.pid}-`));
    const others = fs.readdirSync(modules).filter((name) => scratchName.test(name) && join(modules, name) !== scratch);
    if (!others.some((name) => isInUse(modules, name))) {
      for (const name of others) discard(join(modules, name));
      return hold(scratch);
    }
    discard(scratch);
    // At random, or two commands might give way to each other for ever.
    await sleep(100 + Math.random() * 200, undefined, { signal });
  }
}

/** @param {string} scratch */
function hold(scratch) {
  fs.writeFileSync(join(scratch, 'held'), '');
  const touching = setInterval(() => fs.utimes(scratch, new Date(), new Date(), () => undefined), 1000);
  return {
    scratch,
    // A command that was suspended for long has lost its turn, and some of its files.
    confirm() {
      if (!fs.existsSync(join(scratch, 'held'))) throw new Error('another command took over the install; try again.');
    },
    end() {
      clearInterval(touching);
      discard(scratch);
    },
  };
}

/**
 * @param {string} modules
 * @param {string} name
 */
function isInUse(modules, name) {
  const owner = Number(scratchName.exec(name)[1]);
  const touched = fs.statSync(join(modules, name), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return owner !== process.pid && isAlive(owner) && Math.abs(Date.now() - touched) < silenceMsMax;
}

/** @param {string} scratch */
function discard(scratch) {
  try {
    fs.rmSync(join(scratch, 'held'), { force: true });
    fs.rmSync(scratch, { recursive: true, force: true, maxRetries: 2 });
  } catch {
    // A killed command's npm may still be writing there. The next install tries again.
  }
}

/**
 * A copy of the one in prisma/process-identity.ts, because the machine's Node may be too old to load TypeScript.
 * @param {number} pid
 */
function isAlive(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === 'EPERM';
  }
}

module.exports = { isAlive, takeTurn };
