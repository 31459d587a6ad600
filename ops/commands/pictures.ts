/**
 * `npm run pictures [-- NAME]`: retakes the manual's pictures on a temporary installation with demo data. With a name,
 * it keeps only the pictures that have it in theirs.
 */
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import { ensurePython } from '../build/build-python.ts';
import { requireChromium } from '../build/chromium.ts';
import { ensure, ensureGenerated, site } from '../build/products.ts';
import { pictureNames } from './pictures/tours.ts';

const log = (line: string): void => console.log(line);

await runCommand(async () => {
  const wanted = pictureNames.filter((name) => name.includes(process.argv[2] ?? ''));
  if (wanted.length === 0) throw new OperatorError(`no picture has that name. Choose from ${pictureNames.join(', ')}.`);
  const executablePath = await requireChromium(log);
  await ensureGenerated(log);
  await ensurePython(log);
  await ensure(site(), log);
  // Imported late: they need the generated client.
  const { judgeApproaches } = await import('./demo/programs.ts');
  const { takePictures } = await import('./pictures/take-pictures.ts');
  log('Judging the demo’s programs …');
  await takePictures({ wanted, executablePath, approaches: await judgeApproaches(() => undefined), log });
});
