/** `npm run --silent submit -- <kata> <file>`: submits practice to a site, and prints the verdict as `grade` does. */
import { setTimeout as pause } from 'node:timers/promises';
import { exitWith } from '#contract/command/failure.ts';
import { submit } from './submit/submit.ts';

const exitCode = await submit(process.argv.slice(2), {
  env: process.env,
  colours: process.stdout.isTTY && !process.env.NO_COLOR,
  print: console.log,
  warn: console.error,
  clock: { nowMs: () => performance.now(), pause },
});
await exitWith(exitCode);
