/**
 * `npm run bench:load`: a class at work. Reports how long learners wait, and whether anything that the site
 * acknowledged was lost or judged twice. The target is 1 s for 95 % of pages and saves, with 200 learners on two cores.
 *
 *     npm run --silent bench:load -- [--learners 200] [--seconds 180] [--seed 1] [--json]
 *
 * It uses a temporary installation. It exits 1 if the records are wrong. Slowness is not a failure, because it may come
 * from other load on the machine.
 */
import { readOptions } from './bench-load/options.ts';
import { exitWith, runCommand } from '../contract/command/failure.ts';
import { ensure, ensureGenerated, site } from './products.ts';

const log = (line: string): void => console.error(line);

await runCommand(async () => {
  const options = readOptions(process.argv.slice(2));
  await ensureGenerated(log);
  await ensure(site(), log);
  // Imported late: it needs the generated client.
  const { measureLoad } = await import('./bench-load/measure-load.ts');
  const { report } = await import('./bench-load/report.ts');
  const figures = await measureLoad(options, log);
  console.log(options.json ? JSON.stringify(figures, null, 2) : report(figures));
  // The migration engine leaves a timer of ten seconds behind.
  await exitWith(Object.values(figures.faults).some((count) => count > 0) ? 1 : 0);
});
