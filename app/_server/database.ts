/** The site's only connection pool. It opens on first use, because a build has no database. */
import { createPrisma, type Database } from '#prisma/client.ts';

/** Kept on globalThis, because the development server re-evaluates modules on every change and pools would pile up. */
const shared = globalThis as typeof globalThis & { quorumDojoDatabase?: Database };

/** The URL that the launcher resolved and passed down. Throws if it is not set. */
export function databaseUrl(): string {
  const url = process.env['DATABASE_URL'];
  if (url === undefined || url === '') throw new Error('DATABASE_URL is not set. Start the site with npm start.');
  return url;
}

/** The shared Prisma client. The first call creates it, and throws if DATABASE_URL is not set. */
export const database = (): Database => (shared.quorumDojoDatabase ??= createPrisma(databaseUrl(), 'site'));
