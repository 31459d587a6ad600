/** `npx quorum-dojo example`: prints the Java starter for `grade --exec`, which a site offers under Help. */
import { join } from 'node:path';
import { readFileSync } from 'node:fs';
import { root } from '../build/root.ts';

process.stdout.write(readFileSync(join(root, 'public/examples/Raft.java')));
