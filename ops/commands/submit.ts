/** `npm run --silent submit -- <kata> <file>`: submits practice to a site, and prints the verdict as `grade` does. */
import { exitWith } from '#contract/command/failure.ts';
import { submit } from './submit/submit.ts';
import { processTerminal } from './submit/terminal.ts';

await exitWith(await submit(process.argv.slice(2), processTerminal));
