/**
 * A temporary site with an empty database, for a benchmark or the manual's pictures. Nobody else can reach it, and it
 * leaves nothing behind.
 */
import { encode } from 'next-auth/jwt';
import { daySeconds } from '#contract/time-units.ts';
import type { Database } from '#prisma/client.ts';
import { withScratchPostgres } from '#prisma/embedded/server.ts';
import { choosePort } from '#prisma/free-port.ts';
import { readSettings } from '../settings.ts';
import { withPrisma } from '../with-prisma.ts';
import { type InstallationOptions, startInstallation } from './installation.ts';

const authSecret = 'of a benchmark on this machine alone';
/**
 * A new session's lifetime. The site would renew a shorter one on every request, and re-render the page after each
 * action.
 */
const maxAge = 30 * daySeconds;

export interface MeasuredSite {
  url: string;
  databaseUrl: string;
  database: Database;
  /** The value of the session cookie that signs this account in. */
  sessionOf(accountId: string): Promise<string>;
}

export const sessionCookie = 'quorum-dojo';

export const sessionsWith =
  (secret: string): MeasuredSite['sessionOf'] =>
  (sub) =>
    encode({ token: { sub, version: 1 }, secret, maxAge });

export async function withMeasuredSite<T>(
  log: (line: string) => void,
  action: (site: MeasuredSite) => Promise<T>,
  parts: InstallationOptions['parts'] = ['web'],
): Promise<T> {
  return withScratchPostgres(async (databaseUrl) => {
    const port = await choosePort();
    const url = `http://127.0.0.1:${port}`;
    const own = { PORT: String(port), PUBLIC_URL: url, DATABASE_URL: databaseUrl, AUTH_SECRET: authSecret };
    const installation = await startInstallation({
      // The site logs to standard output, where the figures go.
      settings: readSettings({ ...own, DAILY_BACKUPS: '0', LOG_LEVEL: 'error' }),
      mode: 'production',
      parts,
      log,
    });
    const site = { url, databaseUrl, sessionOf: sessionsWith(authSecret) };
    return withPrisma(databaseUrl, (database) => action({ ...site, database })).finally(installation.stop);
  });
}
