/**
 * Makes everything that a first start would, and starts nothing: for an image that is built once and run many times.
 */
import { runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { chooseBuild, thisMachine } from '#prisma/embedded/builds/choose-build.ts';
import { ensurePython } from './build/build-python.ts';
import { ensure, ensureGenerated, site } from './build/products.ts';
import { beginStep } from './build/progress.cjs';
import { together } from './build/together.ts';

await runCommand(() => {
  parseFlags(process.argv.slice(2), { flags: {} });
  return together([
    (signal) => ensureGenerated(console.log, signal).then(() => ensure(site(), console.log, signal)),
    (signal) => ensurePython(console.log, signal),
    (signal) => chooseBuild({ ...thisMachine(), beginStep, signal }),
  ]);
});
