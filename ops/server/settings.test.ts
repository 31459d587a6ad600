import { availableParallelism } from 'node:os';
import { describe, expect, it } from 'vitest';
import { OperatorError } from '#contract/command/failure.ts';
import { processEnvironment, proxyWarning, readSettings, settingWarnings } from './settings.ts';

const secret = 's'.repeat(32);
const refusal = (env: Record<string, string>) => {
  try {
    readSettings(env);
    return undefined;
  } catch (error) {
    expect(error).toBeInstanceOf(OperatorError);
    return (error as OperatorError).message;
  }
};

describe('settings', () => {
  it('the defaults give a site for this machine alone, with the built-in database', () => {
    expect(readSettings({})).toMatchObject({
      host: '127.0.0.1',
      port: 3000,
      publicUrl: 'http://localhost:3000',
      databaseUrl: undefined,
      dataDir: expect.stringMatching(/^\/.*\/\.data$/),
      signUp: 'open',
      trustProxy: false,
      judgeChildren: Math.min(availableParallelism(), 64),
    });
  });

  it('an empty variable counts as unset', () => {
    expect(readSettings({ PORT: '', DATABASE_URL: '', PUBLIC_URL: '' })).toMatchObject({
      port: 3000,
      databaseUrl: undefined,
    });
  });

  it('the public address follows the port unless it is set, and loses a trailing slash', () => {
    expect(readSettings({ PORT: '8080' }).publicUrl).toBe('http://localhost:8080');
    expect(readSettings({ PUBLIC_URL: 'https://dojo.example.org/' }).publicUrl).toBe('https://dojo.example.org');
  });

  it.each([
    [{ PORT: '0' }, 'PORT must be between 1 and 65535.'],
    [{ PORT: 'eighty' }, 'PORT must be a number.'],
    [{ PORT: '80.5' }, 'PORT must be a whole number.'],
    [{ PUBLIC_URL: 'dojo.example.org' }, 'PUBLIC_URL must be an http:// or https:// URL.'],
    [{ PUBLIC_URL: 'javascript:alert(1)' }, 'PUBLIC_URL must be an http:// or https:// URL.'],
    [{ DATABASE_URL: 'mysql://db/dojo', AUTH_SECRET: secret }, 'DATABASE_URL must be a postgresql:// URL.'],
    [{ SIGN_UP: 'maybe' }, 'SIGN_UP must be open or closed.'],
    [{ TRUST_PROXY: 'yes' }, 'TRUST_PROXY must be 0 or 1.'],
    [{ AUTH_SECRET: 'short' }, 'AUTH_SECRET must be at least 32 characters.'],
    [{ JUDGE_CHILDREN: '0' }, 'JUDGE_CHILDREN must be between 1 and 64.'],
    [{ JUDGE_PRIORITY: 'high' }, 'JUDGE_PRIORITY must be low or normal.'],
  ])('a start refuses %j in one line that names the variable', (env, message) => {
    expect(refusal(env)).toBe(message);
  });

  it.each(['/dojo', '/dojo/', ':8443/a/b', '/sign-in', '/?class=1', '/#dojo'])(
    'a start refuses a public address that ends in %s, and says what to use instead',
    (end) => {
      expect(refusal({ PUBLIC_URL: `https://example.org${end}` })).toMatch(
        /^PUBLIC_URL must end after the host and port: the site cannot run below a folder, so give it its own host name/,
      );
    },
  );

  it.each([
    ' https://dojo.example.org ',
    'HTTPS://Dojo.Example.org',
    'https://dojo.example.org:443//',
    'https://dojo.example.org\r',
  ])('a start reads the public address %j as a browser does', (typed) =>
    expect(readSettings({ PUBLIC_URL: typed }).publicUrl).toBe('https://dojo.example.org'),
  );

  it('a refusal never repeats a secret', () => {
    expect(refusal({ AUTH_SECRET: 'hunter2' })).not.toContain('hunter2');
    expect(refusal({ DATABASE_URL: 'mysql://dojo:hunter2@db/dojo' })).not.toContain('hunter2');
  });

  it('a shared database requires a secret that all machines share', () => {
    expect(refusal({ DATABASE_URL: 'postgresql://db/dojo' })).toMatch(/^AUTH_SECRET must be set when DATABASE_URL is/);
    expect(readSettings({ DATABASE_URL: 'postgresql://db/dojo', AUTH_SECRET: secret }).databaseUrl).toBe(
      'postgresql://db/dojo',
    );
  });

  it('a child process reads the same settings as its parent', () => {
    const settings = readSettings({
      PORT: '4000',
      SIGN_UP: 'closed',
      TRUST_PROXY: '1',
      JUDGE_CHILDREN: '3',
      JUDGE_PRIORITY: 'normal',
      DATA_DIR: '/data',
    });
    const databaseUrl = 'postgresql://127.0.0.1/dojo';
    const env = processEnvironment(settings, { databaseUrl, authSecret: secret, builtInDatabase: true });
    expect(readSettings(env)).toEqual({ ...settings, databaseUrl, authSecret: secret });
  });
});

it('a start warns of an https address without a trusted proxy', () => {
  const warning = (env: Record<string, string>) => proxyWarning(readSettings(env));
  expect(warning({ PUBLIC_URL: 'https://dojo.example.org' })).toContain('TRUST_PROXY=1');
  expect(warning({ PUBLIC_URL: 'https://dojo.example.org', TRUST_PROXY: '1' })).toBeNull();
  expect(warning({})).toBeNull();
});

describe('variables that the first release ignored', () => {
  it.each([
    [{ LOG_LEVEL: 'INFO' }, { logLevel: 'info' }],
    [{ LOG_LEVEL: 'Warning\r' }, { logLevel: 'warn' }],
    [{ LOG_LEVEL: 'trace' }, { logLevel: 'debug' }],
    [
      { LOG_LEVEL: '', DAILY_BACKUPS: '0' },
      { logLevel: 'info', dailyBackups: 0 },
    ],
  ])('a start reads %j as %j', (env, meant) => {
    expect(readSettings(env)).toMatchObject(meant);
    expect(settingWarnings(env)).toEqual([]);
  });

  it.each([
    ['LOG_LEVEL', '30', { logLevel: 'info' }],
    ['LOG_LEVEL', 'app=debug,sql=off', { logLevel: 'info' }],
    ['METRICS_TOKEN', 'hunter2', { metricsToken: undefined }],
    // Falling back to 7 would delete 23 backups of an operator who meant 30.
    ['DAILY_BACKUPS', '3O', { dailyBackups: Infinity }],
    ['DAILY_BACKUPS', '-1', { dailyBackups: Infinity }],
  ])('%s=%s gets a warning and a harmless value, also in the site and the worker', (name, value, meant) => {
    const settings = readSettings({ [name]: value });
    const resolved = { databaseUrl: 'postgresql://127.0.0.1/dojo', authSecret: secret, builtInDatabase: true };
    for (const read of [settings, readSettings(processEnvironment(settings, resolved))])
      expect(read).toMatchObject(meant);
    expect(settingWarnings({ [name]: value })).toEqual([expect.stringMatching(`^${name} `)]);
    expect(settingWarnings({ [name]: value })[0]).not.toContain(value);
  });
});
