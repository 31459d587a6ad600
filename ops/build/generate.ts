/**
 * Generates the Prisma client, the rule texts and the kata lists if their sources changed. Type checks, lint and tests
 * need them. With `--front-door`, the judge also plays the front door's example again.
 */
import { runCommand } from '#contract/command/failure.ts';
import { ensureGenerated } from './products.ts';

const log = (line: string): void => console.log(line);

await runCommand(async () => {
  await ensureGenerated(log);
  if (!process.argv.includes('--front-door')) return;
  // Imported late, as the judge takes a second to load.
  const { writeExample } = await import('./judge-example.ts');
  await writeExample(log);
});
