/**
 * Runs the user's npm, with the user's and the project's settings, but installs into scratch folders. A command adds
 * only the packages that it needs, and in node_modules itself npm would remove the rest.
 */
'use strict';
const { spawn } = require('node:child_process');
const fs = require('node:fs');
const { delimiter, dirname, join } = require('node:path');

/**
 * @typedef {object} Npm
 * @property {(name: string) => string | undefined} registryOf
 * @property {(folder: string, args: string[]) => Promise<unknown>} install A failure carries npm's `output`.
 */

const quietly = ['--no-audit', '--no-fund', '--no-update-notifier', '--loglevel=error'];
/** These override the settings that would change what is installed. Install scripts would download or compile. */
const exactly = [
  '--no-save',
  '--ignore-scripts',
  '--include=optional',
  '--package-lock',
  '--install-strategy=hoisted',
  '--no-dry-run',
];

/**
 * @param {string} root
 * @param {AbortSignal} signal
 * @returns {Promise<Npm>}
 */
async function openNpm(root, signal) {
  const settings = JSON.parse(await run(['config', 'list', '--json'], root, signal));
  return {
    registryOf(name) {
      const registry = settings[`${name.split('/')[0]}:registry`] ?? settings.registry;
      // npm masks a secret in an address.
      return registry?.includes('***') ? undefined : registry;
    },
    install(folder, args) {
      // With --prefix, npm would look for the project's and the machine's settings in that folder.
      if (fs.existsSync(join(root, '.npmrc'))) fs.symlinkSync(join(root, '.npmrc'), join(folder, '.npmrc'));
      const place = ['--prefix', folder, ...(settings.globalconfig ? ['--globalconfig', settings.globalconfig] : [])];
      return run(['install', ...args, ...place, ...exactly, '--prefer-offline'], root, signal);
    },
  };
}

/**
 * Resolves to npm's standard output.
 * @param {string[]} args
 * @param {string} cwd
 * @param {AbortSignal} signal
 * @returns {Promise<string>}
 */
function run(args, cwd, signal) {
  signal.throwIfAborted();
  // npm passes its own path to scripts, so we install with the npm that the user ran.
  const cli = process.env.npm_execpath ?? '';
  const [program, ...first] = /npm-cli\.c?js$/.test(cli) ? [process.execPath, cli] : ['npm'];
  const env = {
    // npm makes many tiny calls for each file, and waking several threads for them costs more than it gains.
    UV_THREADPOOL_SIZE: '1',
    ...process.env,
    PATH: [dirname(process.execPath), process.env.PATH].join(delimiter),
  };
  const stdio = ['ignore', 'pipe', 'pipe'];
  // On a gentler signal, npm would first finish unpacking what we are about to delete.
  const child = spawn(program, [...first, ...args, ...quietly], { cwd, env, stdio, signal, killSignal: 'SIGKILL' });
  let stdout = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (text) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text) => (stderr += text));
  return new Promise((resolve, reject) => {
    child.on('error', ({ code }) =>
      reject(new Error(`cannot run npm (${code}); install Node.js 18 or newer, with npm.`)),
    );
    child.on('close', (code) => {
      if (code === 0) resolve(stdout);
      else
        reject(Object.assign(new Error(`npm ${args[0]} failed; see its output above.`), { output: stdout + stderr }));
    });
  });
}

module.exports = { openNpm };
