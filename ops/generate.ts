/**
 * Generates the Prisma client, the rule texts and the kata lists if their sources changed. Type checks, lint and tests
 * need them.
 */
import { runCommand } from '../contract/command/failure.ts';
import { ensureGenerated } from './products.ts';

await runCommand(async () => ensureGenerated((line) => console.log(line)));
