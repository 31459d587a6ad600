/** The settings that the site looks at while it answers. The launcher has validated them (ops/settings.ts) and hands them down. */

export const signUpSetting = (): 'open' | 'closed' => (process.env['SIGN_UP'] === 'closed' ? 'closed' : 'open');

/** Whether the database is the one that the start brings along. */
export const isDatabaseBuiltIn = (): boolean => process.env['DATABASE_BUILT_IN'] === '1';

/** Where the built-in database is, and its secrets. */
export const dataDirectory = (): string => process.env['DATA_DIR'] ?? '.data';

export const backupDirectory = (): string => process.env['BACKUP_DIR'] || `${dataDirectory()}/backups`;

export const makesDailyBackups = (): boolean => process.env['DAILY_BACKUPS'] !== '0';

/** Null: only this machine may read /metrics. */
export const metricsToken = (): string | null => process.env['METRICS_TOKEN'] || null;

/** Where browsers reach the site, without a trailing slash. */
export const publicUrl = (): string => process.env['PUBLIC_URL'] ?? '';

const isLoopback = (host: string): boolean => /^(localhost|127\.[\d.]+|\[?::1\]?)$/.test(host);

/** Whether other machines reach the site: it binds to an address that they see, or a proxy in front of it does. */
export const isOpenToNetwork = (): boolean =>
  !isLoopback(process.env['HOST'] ?? '127.0.0.1') || !isLoopback(URL.parse(publicUrl())?.hostname ?? 'localhost');
