/** What the package's command can do, and what a command line asks of it. */
'use strict';
const { join, resolve, sep } = require('node:path');
const { needsOf } = require('../../install/needs.cjs');
const { helpText } = require('../help/help.cjs');
const { restoreFlags } = require('../help/restore-flags.cjs');
const { usages } = require('../help/usages.cjs');

/**
 * @typedef {import('../../install/needs.cjs').Needs} Needs
 * @typedef {{ kind: 'help' | 'version' } | { kind: 'usage', text: string } | { kind: 'mistake', message: string }
 *   | { kind: 'run', needs: Needs, args: string[], env: Record<string, string>, warning?: string }} Command
 */

/** @type {Record<string, { runs: string[] }>} */
const commands = {
  start: { runs: ['ops/start.ts'] },
  grade: { runs: ['ops/commands/grade.ts'] },
  submit: { runs: ['ops/commands/submit.ts'] },
  live: { runs: ['ops/commands/live.ts'] },
  kata: { runs: ['ops/commands/kata.ts'] },
  katas: { runs: ['ops/commands/katas.ts'] },
  example: { runs: ['ops/commands/example.ts'] },
  backup: { runs: ['ops/commands/backup.ts', 'backup'] },
  verify: { runs: ['ops/commands/backup.ts', 'verify'] },
  restore: { runs: ['ops/commands/backup.ts', 'restore'] },
  doctor: { runs: ['ops/commands/doctor.ts'] },
  operator: { runs: ['ops/commands/operator.ts'] },
  regrade: { runs: ['ops/commands/regrade.ts'] },
  'mend-times': { runs: ['ops/commands/mend-times.ts'] },
  'import-text': { runs: ['ops/commands/import-text.ts'] },
  'seed:demo': { runs: ['ops/commands/seed-demo.ts'] },
};

/**
 * @param {string} version
 * @param {string} home
 */
function help(version, home) {
  const rows = Object.keys(commands).map((name) => {
    const { takes = '', does } = usages[name];
    return `  ${`${name} ${takes}`.padEnd(32)}${does}`;
  });
  return `Quorum Dojo ${version}: timed katas in distributed systems.

Usage: npx quorum-dojo COMMAND [--data DIR]

${rows.join('\n')}

Add --help to a command to see its options.
Data stay in ${join(home, 'data')} unless you give --data or set DATA_DIR.
The manual begins at ${resolve(__dirname, '../../../docs/operate/operating.md')}.
To write a kata, read ${resolve(__dirname, '../../../docs/teach/writing-a-kata.md')}.
For --exec, read ${resolve(__dirname, '../../../docs/reference/protocol.md')}.`;
}

/**
 * A call with the npm script's usage, plus the options that only the package has.
 * @param {string} name
 * @param {string[]} given
 * @returns {import('../help/help.cjs').Call}
 */
function commandCall(name, given = []) {
  const options = { ...usages[name].options };
  if (name === 'start') options['--port N'] = 'listens on this port, instead of PORT';
  if (needsOf(commands[name].runs[0]) === 'site') options['--data DIR'] = 'uses this folder, instead of DATA_DIR';
  return { name, typed: `npx quorum-dojo ${name}`, usage: { ...usages[name], options }, given };
}

/**
 * Takes `--name VALUE` or `--name=VALUE` out of the arguments. The others belong to the command's own module.
 * @param {string[]} args
 * @param {string} name
 * @returns {{ value?: string, rest: string[] }}
 */
function takeFlag(args, name) {
  const at = args.findIndex((arg) => arg === name || arg.startsWith(`${name}=`));
  if (at < 0) return { rest: args };
  const apart = args[at] === name;
  const value = apart ? (args[at + 1] ?? '') : args[at].slice(name.length + 1);
  return { value: value.startsWith('--') ? '' : value, rest: [...args.slice(0, at), ...args.slice(at + 1 + +apart)] };
}

/**
 * @param {string} message
 * @returns {Command}
 */
const mistake = (message) => ({ kind: 'mistake', message });

/**
 * Finds the mistakes that it can before anything is installed, which takes minutes.
 * @param {string[]} argv
 * @param {{ env: Record<string, string | undefined>, cwd: string, home: string }} place
 * @returns {Command}
 */
function readCommand(argv, { env, cwd, home }) {
  const typed = takeFlag(argv, '--data');
  const [name, ...words] = typed.rest;
  if (name === undefined || name === 'help' || argv.includes('--help') || argv.includes('-h')) {
    const subject = typed.rest.find((word) => Object.hasOwn(commands, word));
    return subject ? { kind: 'usage', text: helpText(commandCall(subject)) } : { kind: 'help' };
  }
  if (name === '--version' || name === '-v') return { kind: 'version' };
  if (!Object.hasOwn(commands, name))
    return mistake(`unknown command ${name}. Choose one of: ${Object.keys(commands).join(', ')}.`);
  // npx keeps the flags before our name, and `npm exec` keeps them all.
  const isFromNpx = env.npm_command === 'exec' && /^["']?quorum-dojo\b/.test(env.npm_lifecycle_script ?? '');
  const { refusal, warning, args = words } = isFromNpx ? restoreFlags(commandCall(name, words)) : {};
  if (refusal) return mistake(refusal);
  const data = typed.value === undefined ? takeFlag(args, '--data') : { value: typed.value, rest: args };
  const given = data.rest;
  if (data.value === '') return mistake('--data needs a folder.');
  const isOfThisMachine = ['start', 'doctor'].includes(name) || (name === 'operator' && /-language$/.test(given[0]));
  if (data.value && env.DATABASE_URL && !isOfThisMachine)
    return mistake('--data and DATABASE_URL name different databases; leave one of them out.');

  const { value: port, rest } = name === 'start' ? takeFlag(given, '--port') : { rest: given };
  if (port !== undefined && !(/^\d+$/.test(port) && +port >= 1 && +port <= 65_535))
    return mistake('--port needs a number from 1 to 65535.');
  if (name === 'start' && !['', 'web', 'worker'].includes(rest.join(' ')))
    return mistake(`usage: npx quorum-dojo start ${usages.start.takes} [--port N] [--data DIR]`);

  // Left relative, they would start at the working copy.
  const folders = {
    DATA_DIR: resolve(cwd, data.value || env.DATA_DIR || join(home, 'data')),
    ...(env.BACKUP_DIR ? { BACKUP_DIR: resolve(cwd, env.BACKUP_DIR) } : {}),
  };
  const doomed = Object.values(folders).find(
    (folder) => folder.split(sep).includes('node_modules') || (folder + sep).startsWith(join(home, 'programs') + sep),
  );
  if (doomed) return mistake(`an upgrade would delete ${doomed}; keep your data in another folder.`);

  const { runs } = commands[name];
  const ours = { QUORUM_DOJO_COMMAND: 'npx quorum-dojo', ...(port ? { PORT: port } : {}) };
  return { kind: 'run', needs: needsOf(runs[0]), args: [...runs, ...rest], env: { ...folders, ...ours }, warning };
}

module.exports = { commands, help, readCommand };
