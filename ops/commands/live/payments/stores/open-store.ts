import type { Throwaway } from '#ops/commands/live/servers/installed.ts';
import type { RealStore } from './real-store.ts';

/** Loads only that server's client library. */
export async function openStore({ name, address }: Pick<Throwaway, 'name' | 'address'>): Promise<RealStore> {
  if (name === 'Redis') return (await import('./redis.ts')).openRedis(address);
  return (await import('./postgres.ts')).openPostgres(address);
}
