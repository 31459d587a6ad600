/**
 * Generates the Prisma client, the rule texts and our prose's modules if their sources changed. Type checks, lint and
 * tests need them. With `--front-door` or `--openings`, the judge also plays those pages' executions again.
 */
import { runCommand } from '#contract/command/failure.ts';
import { takeSwitches } from '#contract/command/flags.ts';
import { ensureGenerated } from './products.ts';

const log = (line: string): void => console.log(line);

await runCommand(async () => {
  await ensureGenerated(log);
  const { switches } = takeSwitches(process.argv.slice(2), ['front-door', 'openings']);
  const wanted = { frontDoor: switches.includes('front-door'), openings: switches.includes('openings') };
  if (!wanted.frontDoor && !wanted.openings) return;
  // Imported late, as the judge takes a second to load.
  const { writeExecutions } = await import('./write-executions.ts');
  await writeExecutions(wanted, log);
});
