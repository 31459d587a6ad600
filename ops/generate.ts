/** Generates the Prisma client and the words of the rules if their sources changed: type checks, lint and tests need them. */
import { runCommand } from '../contract/command/failure.ts';
import { ensureGenerated } from './products.ts';

await runCommand(async () => ensureGenerated((line) => console.log(line)));
