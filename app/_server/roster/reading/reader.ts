/** The child process of read-apart.ts. It takes a `GivenList` on standard input and prints a `Read`, both as JSON. */
import { json } from 'node:stream/consumers';
import type { GivenList } from '../row.ts';
import { readFile, readText } from './read-roster.ts';

const list = (await json(process.stdin)) as GivenList;
const read = list.kind === 'text' ? readText(list.text) : readFile(Buffer.from(list.base64, 'base64'), list.encoding);
process.stdout.write(JSON.stringify(read));
