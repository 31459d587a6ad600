/**
 * The settings that the site reads at request time. The launcher validates them (ops/server/settings.ts) and passes
 * them down.
 */
import { siteStartVariable } from '#contract/site/site-process.ts';

/** Sign-up is open unless SIGN_UP is `closed`. */
export const signUpSetting = (): 'open' | 'closed' => (process.env['SIGN_UP'] === 'closed' ? 'closed' : 'open');

/** Whether the site uses the database that the launcher starts. */
export const isDatabaseBuiltIn = (): boolean => process.env['DATABASE_BUILT_IN'] === '1';

/** The directory of the built-in database and its secrets. */
export const dataDirectory = (): string => process.env['DATA_DIR'] ?? '.data';

/** Where the operator's choice of languages stands. */
export const choicePlace = () => ({
  dataDir: dataDirectory(),
  addedLanguages: process.env['ADDED_LANGUAGES'] || undefined,
});

/** BACKUP_DIR, or else `backups` in the data directory. */
export const backupDirectory = (): string => process.env['BACKUP_DIR'] || `${dataDirectory()}/backups`;

/** True unless DAILY_BACKUPS is `0`. */
export const makesDailyBackups = (): boolean => process.env['DAILY_BACKUPS'] !== '0';

/** The token for /metrics. If it is null, only this machine may read them. */
export const metricsToken = (): string | null => process.env['METRICS_TOKEN'] || null;

/** Where browsers reach the site, without a trailing slash. */
export const publicUrl = (): string => process.env['PUBLIC_URL'] ?? '';

/** Since the front started, so that all page processes agree. */
export const siteUpSeconds = (): number =>
  (Date.now() - Number(process.env[siteStartVariable] ?? performance.timeOrigin)) / 1000;

const isLoopback = (host: string): boolean => /^(localhost|127\.[\d.]+|\[?::1\]?)$/.test(host);

/** Whether other machines can reach the site, either directly or through a proxy. */
export const isOpenToNetwork = (): boolean =>
  !isLoopback(process.env['HOST'] ?? '127.0.0.1') || !isLoopback(URL.parse(publicUrl())?.hostname ?? 'localhost');
