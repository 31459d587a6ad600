/** Answers `--help`. It runs on the machine's own Node, before anything is installed, so it imports no library. */
'use strict';
const { scripts } = require('../../../package.json');
const { usages } = require('./usages.cjs');

/**
 * @param {string} typed what stands before the arguments, such as `npm run grade --`
 * @param {import('./usages.cjs').Usage} usage
 */
function helpText(typed, { takes, does, options = {}, exits }) {
  const names = Object.keys(options);
  const width = Math.max(...names.map((name) => name.length));
  const words = [typed, takes, names.some((name) => name.startsWith('--')) && '[OPTIONS]'];
  const paragraphs = [
    `Usage: ${words.filter(Boolean).join(' ').replace(/ --$/, '')}`,
    `${does[0].toUpperCase()}${does.slice(1)}.`,
    names.map((name) => `  ${name.padEnd(width)}  ${options[name]}`).join('\n'),
    exits && `Exit codes: ${exits}.`,
  ];
  return paragraphs.filter(Boolean).join('\n\n');
}

/**
 * The help of the npm script that gives the bootstrap these arguments, or undefined if none does.
 * @param {string[]} args
 */
function scriptHelp(args) {
  const line = `exec node ops/bootstrap.cjs ${args.join(' ')} `;
  // The longest match, because `start:web` is `start` with an argument.
  const [name] = Object.keys(scripts)
    .filter((script) => line.startsWith(`${scripts[script]} `))
    .sort((one, other) => scripts[other].length - scripts[one].length);
  return name && helpText(`npm ${['start', 'test'].includes(name) ? '' : 'run '}${name} --`, usages[name]);
}

module.exports = { helpText, scriptHelp };
