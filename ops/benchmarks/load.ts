/**
 * `npm run bench:load`: a class at work. Reports how long learners wait, where the CPU time goes, what larger classes
 * would need, and whether anything that the site acknowledged was lost or judged twice.
 *
 *     npm run --silent bench:load -- [--learners 200] [--seconds 180] [--seed 1] [--habits busy|calm|exam]
 *                                    [--language typescript] [--kata SLUG] [--machines 1|2] [--kill]
 *                                    [--only costs|lesson] [--against COMMIT] [--json]
 *
 * It uses a temporary installation. It exits 1 if the database is wrong. Slowness is not a failure, because it may come
 * from other load on the machine.
 */
import { exitWith, runCommand } from '#contract/command/failure.ts';
import { ensureGenerated } from '../build/products.ts';
import { readOptions } from './load/options.ts';

const log = (line: string): void => console.error(line);

await runCommand(async () => {
  const options = readOptions(process.argv.slice(2));
  await ensureGenerated(log);
  // Imported late: it needs the generated client.
  const { hasFailed, measureLoad } = await import('./load/measure-load.ts');
  const { report } = await import('./load/report/report.ts');
  const figures = await measureLoad(options, log);
  console.log(options.json ? JSON.stringify(figures, null, 2) : report(figures));
  await exitWith(hasFailed(figures) ? 1 : 0);
});
