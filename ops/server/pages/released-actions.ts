/**
 * A server action's id depends on its file's path, and the releases had no layer folders in app/_server. A program
 * written against one of them, or a tab left open during an upgrade, still sends the id that the action had there.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { IncomingHttpHeaders } from 'node:http';
import { join } from 'node:path';
import { z } from 'zod';
import { actionSalt } from '#ops/build/products.ts';

const manifestSchema = z.object({
  node: z.record(z.string(), z.object({ filename: z.string(), exportedName: z.string() })),
});

/** Returns a function that replaces a released id in a request's headers with this build's. */
export function actionIdUpdater(buildFolder: string): (headers: IncomingHttpHeaders) => void {
  const manifest = readFileSync(join(buildFolder, 'server/server-reference-manifest.json'), 'utf8');
  const idsByReleasedHash = new Map<string, string>();
  for (const [id, { filename, exportedName }] of Object.entries(manifestSchema.parse(JSON.parse(manifest)).node)) {
    const releasedPath = filename.replace(/(?<=^app\/_server\/)[^/]+\//, '');
    idsByReleasedHash.set(createHash('sha1').update(`${actionSalt}${releasedPath}:${exportedName}`).digest('hex'), id);
  }
  return (headers) => {
    // An id's first byte describes the action's parameters, and the hash follows.
    const id = idsByReleasedHash.get(String(headers['next-action']).slice(2));
    if (id !== undefined) headers['next-action'] = id;
  };
}
