/** A fresh cluster of the built-in PostgreSQL, which is fetched if the machine has none. */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { startEmbedded } from '#prisma/embedded/server.ts';
import type { Product, Throwaway } from './installed.ts';
import { tether } from './tether.ts';
import { temporaryFolder } from './throwaway.ts';

const name = 'PostgreSQL';

export const postgres: Product = {
  name,
  find: () => [{ name, path: 'the built-in one', start }],
  whyMissing: () => 'PostgreSQL is built in.',
};

async function start(): Promise<Throwaway> {
  const folder = temporaryFolder();
  // The server stops by itself when we end, and a kill would leak its shared memory. So only its folder is tethered.
  const { release } = tether(['sleep', String(2 ** 31 - 1)], { folder });
  try {
    const password = randomBytes(16).toString('hex');
    const server = await startEmbedded({ directory: join(folder, 'data'), password, disposable: true });
    let ending: string | undefined;
    void server.ended.then((line) => (ending = line));
    return {
      name,
      address: server.databaseUrl,
      version: server.build.title.split(' ')[0]!,
      answers: () => (ending ? Promise.reject(new Error(`${ending}.`)) : Promise.resolve()),
      remove: () => server.abandon().finally(release),
    };
  } catch (error) {
    await release();
    throw error;
  }
}
