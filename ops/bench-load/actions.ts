/** Server actions as they travel over HTTP. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { site } from '../products.ts';

const manifestSchema = z.object({ node: z.record(z.string(), z.object({ exportedName: z.string() })) });

/** The built site's ids of its actions, by their functions' names. */
export function readActionIds(): Map<string, string> {
  const file = join(import.meta.dirname, '../..', dirname(site().stamp), 'server/server-reference-manifest.json');
  const { node } = manifestSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  return new Map(Object.entries(node).map(([id, { exportedName }]) => [exportedName, id]));
}

/** React sends numbered rows. The action's result is the row that holds one of our tagged unions. */
export function returnedBy(answer: string): unknown {
  const row = /[0-9a-f]:(\{"kind":.*)$/m.exec(answer)?.[1];
  if (row === undefined) throw new Error('the action returned nothing');
  return JSON.parse(row);
}
