/**
 * Generates the Prisma client, the rule texts and the kata lists if their sources changed. Type checks, lint and tests
 * need them. With `--front-door` or `--openings`, the judge also plays those pages' executions again.
 */
import { runCommand } from '#contract/command/failure.ts';
import { ensureGenerated } from './products.ts';

const log = (line: string): void => console.log(line);

await runCommand(async () => {
  await ensureGenerated(log);
  const wanted = { frontDoor: process.argv.includes('--front-door'), openings: process.argv.includes('--openings') };
  if (!wanted.frontDoor && !wanted.openings) return;
  // Imported late, as the judge takes a second to load.
  const { writeExecutions } = await import('./write-executions.ts');
  await writeExecutions(wanted, log);
});
