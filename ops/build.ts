/**
 * Makes everything that a first start would, and starts nothing: for an image that is built once and run many times.
 */
import { runCommand } from '#contract/command/failure.ts';
import { chooseBuild, thisMachine } from '#prisma/embedded/builds/choose-build.ts';
import { ensurePython } from './build/build-python.ts';
import { ensure, ensureGenerated, site } from './build/products.ts';

await runCommand(async () => {
  await ensureGenerated(console.log);
  await ensurePython(console.log);
  await ensure(site(), console.log);
  await chooseBuild(thisMachine());
});
