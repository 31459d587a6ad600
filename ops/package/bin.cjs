#!/usr/bin/env node
/**
 * `npx quorum-dojo`. Like all of ops/commands/npx, it runs on the machine's own Node, from 18 on, and imports no
 * library. It prepares a working copy of the package (copies.cjs) and hands over to the bootstrap there, as an npm
 * script does in a checkout.
 */
'use strict';
const { homedir } = require('node:os');
const { join, resolve } = require('node:path');
const { version } = require('../../package.json');
const { help, readCommand } = require('../commands/npx/commands.cjs');
const { readyCopy } = require('../commands/npx/copies.cjs');
const { withoutLineEnds } = require('../server/line-ends.cjs');

Object.assign(process.env, withoutLineEnds(process.env, process.cwd()));
const home = resolve(process.env.QUORUM_DOJO_HOME || join(homedir(), '.quorum-dojo'));

async function main() {
  const command = readCommand(process.argv.slice(2), { env: process.env, cwd: process.cwd(), home });
  switch (command.kind) {
    case 'help':
      return console.log(help(version, home));
    case 'usage':
      return console.log(command.text);
    case 'version':
      return console.log(version);
    case 'mistake':
      console.error(`quorum-dojo: ${command.message}`);
      return void (process.exitCode = 2);
    case 'run': {
      if (command.warning) console.error(command.warning);
      const parent = process.ppid;
      const copy = await readyCopy(resolve(__dirname, '../..'), join(home, 'programs'), command.needs);
      // npx may have been stopped meanwhile. From here on the bootstrap watches for that.
      if (process.env.npm_lifecycle_event && process.ppid !== parent) return void (process.exitCode = 143);
      Object.assign(process.env, command.env);
      const bootstrap = join(copy, 'ops/bootstrap.cjs');
      process.argv.splice(1, Infinity, bootstrap, ...command.args);
      require(bootstrap);
    }
  }
}

main().catch((error) => {
  const advice = error.syscall ? `; check ${home}, or set QUORUM_DOJO_HOME to a folder that you can write to.` : '';
  if (error.message) console.error(`quorum-dojo: ${error.message}${advice}`);
  // To a caller of grade, submit, live or kata, 1 would mean that the solution or the kata is wrong.
  process.exitCode =
    error.exitCode > 128 ? error.exitCode : ['grade', 'submit', 'live', 'kata'].includes(process.argv[2]) ? 70 : 1;
});
