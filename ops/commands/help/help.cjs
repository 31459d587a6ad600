/** Answers `--help`. It runs on the machine's own Node, before anything is installed, so it imports no library. */
'use strict';
const { scripts } = require('../../../package.json');
const { usages } = require('./usages.cjs');

/**
 * @typedef {object} Call
 * @property {string} name
 * @property {string} typed what stands before the arguments, such as `npm run grade --`
 * @property {import('./usages.cjs').Usage} usage
 * @property {string[]} given the arguments
 */

/** @param {Call} call */
function helpText({ typed, usage: { takes, does, options = {}, exits } }) {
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
 * The call of the npm script that gives the bootstrap these arguments, or undefined if none does.
 * @param {string[]} args
 * @returns {Call | undefined}
 */
function scriptCall(args) {
  const bootstrap = 'exec node ops/bootstrap.cjs ';
  const line = `${bootstrap}${args.join(' ')} `;
  // The longest match, because `start:web` is `start` with an argument.
  const [name] = Object.keys(scripts)
    .filter((script) => line.startsWith(`${scripts[script]} `))
    .sort((one, other) => scripts[other].length - scripts[one].length);
  if (name === undefined) return undefined;
  return {
    name,
    typed: `npm ${['start', 'test'].includes(name) ? '' : 'run '}${name} --`,
    usage: usages[name],
    given: args.slice(scripts[name].slice(bootstrap.length).split(' ').length),
  };
}

module.exports = { helpText, scriptCall };
