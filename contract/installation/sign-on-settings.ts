/**
 * The settings of single sign-on (docs/operate/accounts.md). The launcher checks them, and the site reads them again.
 */
import { z } from 'zod';
import { OperatorError } from '../command/failure.ts';

export interface SignOnSettings {
  /** Normalised as a URL, because identities are stored under it. */
  issuer: string;
  clientId: string;
  clientSecret: string;
  /** What pages call the provider. */
  name: string;
  /** In lower-case ASCII. Empty if there is no limit. */
  domains: string[];
  /** How long a session lasts. */
  hours: number;
  /** Whether passwords are off. */
  only: boolean;
}

type Environment = Record<string, string | undefined>;

const entraHost = /^(login\.(microsoftonline\.(com|us)|partner\.microsoftonline\.cn|windows\.net)|sts\.windows\.net)$/;
/** The tenant behind `consumers`, which holds every personal Microsoft account. */
const personalTenant = '9188040d-6c67-4c5b-b112-36a304b66dad';

/** Two providers depart from the standard in ways that matter to us. */
export function dialectOf(issuer: string): 'entra' | 'google' | 'standard' {
  const { hostname } = new URL(issuer);
  if (hostname === 'accounts.google.com') return 'google';
  return entraHost.test(hostname) ? 'entra' : 'standard';
}

function faultOfIssuer(text: string): string | null {
  const url = URL.parse(text);
  const isLocal = url?.protocol === 'http:' && /^(localhost|127\.[\d.]+|\[::1\])$/.test(url.hostname);
  if (url === null || (url.protocol !== 'https:' && !isLocal))
    return 'must be an https:// URL, or an http:// URL on this machine';
  if (url.href !== url.origin + url.pathname || url.pathname.includes('/.well-known/'))
    return 'must be the issuer alone, without a password, a query or /.well-known/openid-configuration';
  const tenant = url.pathname.split('/')[1]!.toLowerCase();
  return dialectOf(text) === 'entra' && (!z.guid().safeParse(tenant).success || tenant === personalTenant)
    ? 'must name your own tenant by its id, as in https://login.microsoftonline.com/TENANT_ID/v2.0: a shared issuer would admit people from anywhere'
    : null;
}

/** Empty unless the text is a host name and nothing else. */
const asciiDomain = (text: string): string =>
  /[@/\\:?#\s]/.test(text) ? '' : (URL.parse(`https://${text}`)?.hostname ?? '');

const text = (most: number) => z.string().trim().min(1, 'is blank').max(most, `must be at most ${most} characters`);
export const usualHours = 12;
const hoursRule = 'must be a whole number between 1 and 720';

export const signOnVariables = z.object({
  SIGN_ON_ISSUER: text(500)
    .refine((issuer) => faultOfIssuer(issuer) === null, { error: ({ input }) => faultOfIssuer(String(input)) })
    .optional(),
  SIGN_ON_CLIENT_ID: text(1000).optional(),
  SIGN_ON_CLIENT_SECRET: text(1000).optional(),
  SIGN_ON_NAME: text(30).default('single sign-on'),
  SIGN_ON_DOMAINS: text(2000)
    .transform((list) => list.split(',').map((domain) => asciiDomain(domain.trim())))
    .refine(
      (domains) => domains.every((domain) => /^[a-z\d-]+(\.[a-z\d-]+)*$/.test(domain)),
      'must be domains with commas between them, such as example.edu,students.example.edu',
    )
    .optional(),
  SIGN_ON_HOURS: z.coerce.number(hoursRule).int(hoursRule).min(1, hoursRule).max(720, hoursRule).default(usualHours),
  SIGN_ON_ONLY: z.enum(['0', '1'], 'must be 0 or 1').default('0'),
});

const names = signOnVariables.keyof().options;
const needed = ['SIGN_ON_ISSUER', 'SIGN_ON_CLIENT_ID', 'SIGN_ON_CLIENT_SECRET'] as const;

/** Null if sign-on is off. Throws an OperatorError that names the first invalid variable, but never its value. */
export function readSignOnSettings(env: Environment = process.env): SignOnSettings | null {
  const parsed = signOnVariables.safeParse(Object.fromEntries(names.map((name) => [name, env[name] || undefined])));
  if (!parsed.success) {
    const { path, message } = parsed.error.issues[0]!;
    throw new OperatorError(`${path.join('.')} ${message}.`);
  }
  const value = parsed.data;
  const only = value.SIGN_ON_ONLY === '1';
  // An operator who sets a limit must not get a site without one.
  const given = only ? 'SIGN_ON_ONLY' : [...needed, 'SIGN_ON_DOMAINS' as const].find((name) => value[name]);
  if (given === undefined) return null;
  const missing = needed.find((name) => value[name] === undefined);
  if (missing !== undefined) throw new OperatorError(`${missing} must be set when ${given} is set.`);
  return {
    issuer: new URL(value.SIGN_ON_ISSUER!).href,
    clientId: value.SIGN_ON_CLIENT_ID!,
    clientSecret: value.SIGN_ON_CLIENT_SECRET!,
    name: value.SIGN_ON_NAME,
    domains: value.SIGN_ON_DOMAINS ?? [],
    hours: value.SIGN_ON_HOURS,
    only,
  };
}

/** The variables that give these settings again. */
export const signOnEnvironment = (settings: SignOnSettings | null): Record<(typeof names)[number], string> => ({
  SIGN_ON_ISSUER: settings?.issuer ?? '',
  SIGN_ON_CLIENT_ID: settings?.clientId ?? '',
  SIGN_ON_CLIENT_SECRET: settings?.clientSecret ?? '',
  SIGN_ON_NAME: settings?.name ?? '',
  SIGN_ON_DOMAINS: settings?.domains.join(',') ?? '',
  SIGN_ON_HOURS: String(settings?.hours ?? ''),
  SIGN_ON_ONLY: settings?.only ? '1' : '0',
});

/** This process's settings, which the launcher has validated. Null if single sign-on is off. */
export const signOnSettings = (): SignOnSettings | null =>
  process.env['SIGN_ON_ISSUER'] ? readSignOnSettings() : null;

/** It reads one variable, so it also serves the worker, which gets no client secret. */
export const passwordsAreOff = (env: Environment = process.env): boolean => env['SIGN_ON_ONLY'] === '1';

/** Operators keep their passwords, so that a broken provider cannot lock everybody out. */
export const mayUsePassword = (account: { operator: boolean }, env: Environment = process.env): boolean =>
  account.operator || !passwordsAreOff(env);
