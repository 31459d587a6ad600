/** What the tutorial's reader has in the editor. It comes from the page itself, so the pictures show the same code. */
import { join } from 'node:path';
import { readFileSync } from 'node:fs';
import { root } from '#ops/build/root.ts';

const read = (file: string): string => readFileSync(join(root, file), 'utf8');

export function tutorialCode(): { wrong: string; fixed: string } {
  const methods = /^```ts\n([^]+?)^```/m.exec(read('docs/tutorial.md'))![1]!;
  const wrong = read('content/katas/logical-clocks/starter.ts').replace(
    /^ {2}localEvent[^]+?(?=^\})/m,
    methods.replace(/^(?=.)/gm, '  '),
  );
  // The page leaves this line to the reader, and no picture shows it.
  const merge = '    this.vector = this.vector.map((own, id) => Math.max(own, message.vector[id]));\n';
  return { wrong, fixed: wrong.replace(/^ {2}receive.*\n/m, `$&${merge}`) };
}
