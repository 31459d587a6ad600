/** `npx quorum-dojo example`: prints the Java starter for `grade --exec`, which a site offers under Help. */
import { readFileSync } from 'node:fs';

process.stdout.write(readFileSync(new URL('../public/examples/Raft.java', import.meta.url)));
