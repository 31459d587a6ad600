/** `npx quorum-dojo example`: prints Raft's Java starter for `grade --exec`, which a site offers under Help. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '#contract/command/command-line.ts';
import { root } from '../build/root.ts';
import { exitCodes } from './grade/exit-code.ts';

/** Released versions took any words, so only another kata's name is refused. */
const other = process.argv
  .slice(2)
  .find((word) => /^[a-z][a-z\d-]*$/.test(word) && !/^(raft(-election)?|java)$/.test(word));

if (other === undefined) {
  process.stdout.write(readFileSync(join(root, 'public/examples/Raft.java')));
} else {
  console.error(
    `The only example is raft-election’s. For a starter of ${other}: ${commandLine('kata', `start ${other} --language NAME`)}`,
  );
  process.exitCode = exitCodes.usage;
}
