/** The child process of read-apart.ts. It takes a list and a choice on standard input and prints a `Read`, as JSON. */
import { json } from 'node:stream/consumers';
import type { Choice, GivenList } from '#contract/roster/row.ts';
import { readFile, readText } from './read-roster.ts';

const { list, choice } = (await json(process.stdin)) as { list: GivenList; choice: Choice };
const read =
  list.kind === 'text' ? readText(list.text, choice) : await readFile(Buffer.from(list.base64, 'base64'), choice);
process.stdout.write(JSON.stringify(read));
