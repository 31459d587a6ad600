/** What an operator may set, all of it through the environment. docs/reference/settings.md has the same table. */
import { createHmac } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';
import { z } from 'zod';
import { OperatorError } from '#contract/command/failure.ts';
import { mailEnvironment, readSmtpUrl } from '#contract/installation/mail-settings.ts';
import {
  readSignOnSettings,
  signOnEnvironment,
  signOnVariables,
  type SignOnSettings,
} from '#contract/installation/sign-on-settings.ts';
import { optionalLanguages } from '#contract/language/languages.ts';
import { logLevelOf, type LogLevel } from '#contract/log/log-level.ts';
import { root } from '../build/root.ts';
import { withoutLineEnds } from './line-ends.cjs';

export interface Settings {
  /** The address the site binds to. */
  host: string;
  port: number;
  /** Where browsers reach the site, without a trailing slash. */
  publicUrl: string;
  /** `undefined`: the built-in PostgreSQL, kept in `dataDir`. */
  databaseUrl: string | undefined;
  /** Absolute. */
  dataDir: string;
  signUp: 'open' | 'closed';
  /** Null: no single sign-on. */
  signOn: SignOnSettings | null;
  /** Whether a reverse proxy in front of the site writes X-Forwarded-For and related headers. */
  trustProxy: boolean;
  /** Signs sessions. `undefined`: generated once and kept in `dataDir`. */
  authSecret: string | undefined;
  /** Sandbox children kept warm by one worker: one per core unless set. */
  judgeChildren: number;
  /** `low`: a worker beside the site gives way to it, and so to every other program. */
  judgePriority: 'low' | 'normal';
  /** The optional languages, if the environment names them. `undefined`: those that `add-language` has recorded. */
  addedLanguages: string | undefined;
  /** Where automatic backups go. Absolute. */
  backupDir: string;
  /** How many daily backups are kept; 0 makes none, and Infinity deletes none. */
  dailyBackups: number;
  /** What a request for /metrics must present. `undefined`: only this machine may ask. */
  metricsToken: string | undefined;
  logLevel: LogLevel;
  /** `undefined`: no mail is sent. It may hold a password, so `processEnvironment` only describes it. */
  smtpUrl: string | undefined;
}

const isHttpUrl = (text: string): boolean => /^https?:$/.test(URL.parse(text)?.protocol ?? '');
/** Next fixes a site's base path when it builds, and all our links start at the root. */
const endsAfterHost = (text: string): boolean => {
  const url = URL.parse(text);
  return url === null || /^\/+$/.test(url.pathname + url.search + url.hash);
};
const isPostgresUrl = (text: string): boolean => /^postgres(ql)?:$/.test(URL.parse(text)?.protocol ?? '');

const absolute = (path: string): string => (isAbsolute(path) ? path : resolve(root, path));

const wholeNumber = z.coerce.number('must be a number').int('must be a whole number');
const oneTo = (most: number) =>
  wholeNumber.min(1, `must be between 1 and ${most}`).max(most, `must be between 1 and ${most}`);

/**
 * The first release ignored these names, and other programs use them too, so no value may stop a command. Each falls
 * back to what loses nothing and exposes nothing, and the start says so.
 */
const lenient = {
  DAILY_BACKUPS: {
    schema: wholeNumber.min(0),
    warning: 'DAILY_BACKUPS is not a whole number of 0 or more, so every daily backup is kept.',
  },
  METRICS_TOKEN: {
    schema: z.string().min(16),
    warning: 'METRICS_TOKEN has fewer than 16 characters, so it is ignored and only this machine can read /metrics.',
  },
  LOG_LEVEL: {
    schema: z
      .string()
      .transform(logLevelOf)
      .pipe(z.enum(['debug', 'info', 'warn', 'error'])),
    warning: 'LOG_LEVEL is not debug, info, warn or error, so the log uses info.',
  },
  SMTP_URL: {
    schema: z.string().refine((text) => readSmtpUrl(text) !== null),
    warning:
      'SMTP_URL is not smtp[s]://[USER:PASSWORD@]HOST[:PORT][?from=ADDRESS], so no mail is sent. Percent-encode any / ? # or % in the password.',
  },
};

/** The variables that have a value. */
const givenIn = (env: Record<string, string | undefined>) =>
  Object.fromEntries(Object.entries(withoutLineEnds(env, root)).filter(([, value]) => value !== ''));

/** A line for each variable that `readSettings` cannot use, and does without. */
export function settingWarnings(env: Record<string, string | undefined> = process.env): string[] {
  const given = givenIn(env);
  return Object.entries(lenient)
    .filter(([name, { schema }]) => given[name] && !schema.safeParse(given[name]).success)
    .map(([, { warning }]) => warning);
}

export const environment = z.object({
  HOST: z.string().default('127.0.0.1'),
  PORT: oneTo(65_535).default(3000),
  PUBLIC_URL: z
    .string()
    .refine(isHttpUrl, 'must be an http:// or https:// URL')
    .refine(
      endsAfterHost,
      'must end after the host and port: the site cannot run below a folder, so give it its own host name, such as https://dojo.example.org',
    )
    .optional(),
  DATABASE_URL: z.string().refine(isPostgresUrl, 'must be a postgresql:// URL').optional(),
  DATA_DIR: z.string().default('.data'),
  SIGN_UP: z.enum(['open', 'closed'], 'must be open or closed').default('open'),
  ...signOnVariables.shape,
  TRUST_PROXY: z.enum(['0', '1'], 'must be 0 or 1').default('0'),
  AUTH_SECRET: z.string().min(32, 'must be at least 32 characters').optional(),
  JUDGE_CHILDREN: oneTo(64).default(() => Math.min(availableParallelism(), 64)),
  JUDGE_PRIORITY: z.enum(['low', 'normal'], 'must be low or normal').default('low'),
  ADDED_LANGUAGES: z.enum([...optionalLanguages, 'none'], `must be ${optionalLanguages.join(', ')} or none`).optional(),
  BACKUP_DIR: z.string().optional(),
  DAILY_BACKUPS: lenient.DAILY_BACKUPS.schema.catch(Infinity).default(7),
  METRICS_TOKEN: lenient.METRICS_TOKEN.schema.optional().catch(undefined),
  LOG_LEVEL: lenient.LOG_LEVEL.schema.catch('info').default('info'),
  SMTP_URL: lenient.SMTP_URL.schema.optional().catch(undefined),
});

/**
 * Reads the settings. An empty variable counts as unset, as in a `.env` file with the value left out. A worker-only
 * machine signs nothing, so it needs no secret. Throws an OperatorError that names the first invalid variable.
 */
export function readSettings(env: Record<string, string | undefined> = process.env, { signs = true } = {}): Settings {
  const given = givenIn(env);
  const parsed = environment.safeParse(given);
  if (!parsed.success) {
    const issue = parsed.error.issues[0]!;
    throw new OperatorError(`${issue.path.join('.')} ${issue.message}.`);
  }
  const value = parsed.data;
  if (signs && value.DATABASE_URL !== undefined && value.AUTH_SECRET === undefined)
    throw new OperatorError('AUTH_SECRET must be set when DATABASE_URL is set. Use the same value on every machine.');
  const dataDir = absolute(value.DATA_DIR);
  return {
    host: value.HOST,
    port: value.PORT,
    publicUrl: new URL(value.PUBLIC_URL ?? `http://localhost:${value.PORT}`).href.replace(/[/?#]+$/, ''),
    databaseUrl: value.DATABASE_URL,
    dataDir,
    signUp: value.SIGN_UP,
    signOn: readSignOnSettings(given),
    trustProxy: value.TRUST_PROXY === '1',
    authSecret: value.AUTH_SECRET,
    judgeChildren: value.JUDGE_CHILDREN,
    judgePriority: value.JUDGE_PRIORITY,
    addedLanguages: value.ADDED_LANGUAGES,
    backupDir: value.BACKUP_DIR === undefined ? join(dataDir, 'backups') : absolute(value.BACKUP_DIR),
    dailyBackups: value.DAILY_BACKUPS,
    metricsToken: value.METRICS_TOKEN,
    logLevel: value.LOG_LEVEL,
    smtpUrl: value.SMTP_URL,
  };
}

/**
 * An HTTPS address needs a proxy in front of the site. Unless that is trusted, everyone appears to come from its
 * address and shares the per-address limits.
 */
export const proxyWarning = ({ publicUrl, trustProxy }: Pick<Settings, 'publicUrl' | 'trustProxy'>): string | null =>
  publicUrl.startsWith('https:') && !trustProxy
    ? 'PUBLIC_URL is https, but TRUST_PROXY is 0, so all visitors appear to share one IP address. Someone guessing passwords can block others\nfrom signing in on a new browser, and one visitor can use up the sign-up limit. Set TRUST_PROXY=1 if your proxy sets X-Forwarded-For.'
    : null;

/**
 * The key with which Next encrypts what a server action captures from its page: 32 bytes in base64. Derived from
 * AUTH_SECRET, it is the same on all machines of an installation, wherever their site was built
 * (ops/build/products.ts).
 */
const actionKey = (authSecret: string): string =>
  createHmac('sha256', authSecret).update('server actions').digest('base64');

/** The environment of the site and the worker. It spells out every setting, so that neither needs defaults. */
export function processEnvironment(
  settings: Settings,
  resolved: { databaseUrl: string; authSecret: string; builtInDatabase: boolean },
): Record<string, string> {
  return {
    HOST: settings.host,
    PORT: String(settings.port),
    PUBLIC_URL: settings.publicUrl,
    DATABASE_URL: resolved.databaseUrl,
    DATABASE_BUILT_IN: resolved.builtInDatabase ? '1' : '0',
    DATA_DIR: settings.dataDir,
    SIGN_UP: settings.signUp,
    ...signOnEnvironment(settings.signOn),
    TRUST_PROXY: settings.trustProxy ? '1' : '0',
    AUTH_SECRET: resolved.authSecret,
    NEXTAUTH_URL: settings.publicUrl,
    NEXTAUTH_SECRET: resolved.authSecret,
    NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: actionKey(resolved.authSecret),
    JUDGE_CHILDREN: String(settings.judgeChildren),
    JUDGE_PRIORITY: settings.judgePriority,
    ADDED_LANGUAGES: settings.addedLanguages ?? '',
    BACKUP_DIR: settings.backupDir,
    DAILY_BACKUPS: String(settings.dailyBackups),
    METRICS_TOKEN: settings.metricsToken ?? '',
    LOG_LEVEL: settings.logLevel,
    SMTP_URL: '',
    ...mailEnvironment(readSmtpUrl(settings.smtpUrl, settings.publicUrl)),
  };
}
