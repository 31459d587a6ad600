/** The child process of read-apart.ts. It takes a file on standard input and prints a `Reading` as JSON. */
import { buffer } from 'node:stream/consumers';
import { readPublication } from './read-text.ts';

const file = { name: process.argv[2] ?? '', bytes: await buffer(process.stdin) };
process.stdout.write(JSON.stringify(await readPublication(file)));
