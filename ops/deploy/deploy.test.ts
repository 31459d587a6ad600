/** The files for service managers and proxies, compared with what they run. No test here has their engines. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { bodyTooLarge, draftLimit, kataArchiveLimit, reportLimit } from '#contract/access/body-limits.ts';
import { root } from '../build/root.ts';
import { captures } from '../checks/manual/testing/pages.ts';
import { readSettings } from '../server/settings.ts';

const read = (file: string) => readFileSync(join(root, file), 'utf8');

test('the image builds and starts modules that exist', () => {
  const modules = captures(read('Dockerfile'), /\b(ops\/[\w-]+\.\w+)/g);
  expect(modules).toContain('ops/start.ts');
  expect(modules.filter((module) => !existsSync(join(root, module)))).toEqual([]);
});

/** The lines below one of compose.yaml's keys, which is given with its indentation. */
function composed(key: string): string {
  const indent = key.search(/\S/);
  return captures(read('compose.yaml'), new RegExp(`^${key}:.*\n((?: {${indent + 1}}.*\n)+)`, 'gm'))[0]!;
}

function environmentOf(service: string): Record<string, string> {
  const lines = composed(`  ${service}`).replace('<<: *settings', () => composed('x-settings'));
  return Object.fromEntries([...lines.matchAll(/^ +([A-Z_]+): (.*)$/gm)].map(([, name, value]) => [name, value]));
}

test('the site’s container gets all of .env, except what its port, volume and database depend on', () => {
  expect(composed('  site')).toContain('env_file: .env\n');
  expect(environmentOf('site')).toMatchObject({
    HOST: '0.0.0.0',
    PORT: '3000',
    DATA_DIR: '/data',
    BACKUP_DIR: '/data/backups',
    DATABASE_URL: 'postgresql://dojo@database:5432/dojo',
  });
});

test('the site’s container still takes the released settings from the shell', () => {
  const released = `PUBLIC_URL TRUST_PROXY SIGN_UP SIGN_ON_ISSUER SIGN_ON_CLIENT_ID SIGN_ON_CLIENT_SECRET SIGN_ON_NAME
    SIGN_ON_DOMAINS SIGN_ON_HOURS SIGN_ON_ONLY METRICS_TOKEN DAILY_BACKUPS SMTP_URL`.split(/\s+/);
  expect(environmentOf('site')).toMatchObject(Object.fromEntries(released.map((name) => [name, `\${${name}:-}`])));
});

test('a worker’s container gets its own settings, and none of the site’s secrets', () => {
  expect(read('compose.yaml').match(/env_file/g)).toHaveLength(1);
  const taken = captures(Object.values(environmentOf('worker')).join(), /\$\{(\w+)/g);
  expect(taken.toSorted()).toEqual(['ADDED_LANGUAGES', 'JUDGE_CHILDREN', 'LOG_LEVEL', 'POSTGRES_PASSWORD']);
});

test.each(['site', 'worker'])(
  'the %s gets the database’s password outside the URL, which a slash would end',
  (name) => {
    expect(environmentOf(name).PGPASSWORD).toBe(environmentOf('database').POSTGRES_PASSWORD);
  },
);

test('the manual’s Docker restore mounts the whole folder of backups, with its list of erasures', () => {
  const manual = read('docs/operate/backups.md');
  // Without the last dot, a second copy would land inside the first, and leave the old list in place.
  const [copy] = captures(manual, /^docker compose cp site:\/data\/backups\/\. (\S+)$/gm);
  const [file] = captures(manual, /^docker compose run .* restore -- (\S+)$/gm);
  expect(manual).toContain(`--volume "$PWD/${copy}:${dirname(file!)}:ro"`);
});

test('neither data nor secrets get into an image', () => {
  expect(read('.dockerignore').split('\n')).toEqual(expect.arrayContaining(['.data*', '.env*', '.git']));
});

test('the systemd unit starts the package’s command', () => {
  const [command] = Object.keys(JSON.parse(read('package.json')).bin);
  expect(read('ops/deploy/quorum-dojo.service')).toMatch(new RegExp(`^ExecStart=.*/\\.bin/${command} start$`, 'm'));
});

test('nginx passes requests to where the site listens by default', () => {
  const { host, port } = readSettings({});
  expect(new Set(captures(read('ops/deploy/nginx.conf'), /proxy_pass (\S+);/g))).toEqual(
    new Set([`http://${host}:${port}`]),
  );
});

test('nginx lets a report or a kata through only at its own address, and refuses in the site’s words', () => {
  const conf = read('ops/deploy/nginx.conf');
  const [draft, report, kata] = [draftLimit, reportLimit, kataArchiveLimit].map(({ bytes }) => `${bytes / 2 ** 20}m`);
  expect(captures(conf, /client_max_body_size (\w+)/g)).toEqual([draft, report, kata]);
  expect(captures(conf, /location \/api\/publications\/ \{[^}]*client_max_body_size (\w+)/g)).toEqual([report]);
  expect(conf).toContain(`return 413 "${bodyTooLarge}";`);
});

test('nginx logs no URLs, because some are secret links', () => {
  const servers = read('ops/deploy/nginx.conf')
    .split(/^server /m)
    .slice(1);
  expect(servers.map((server) => captures(server, /access_log (\S+);/g))).toEqual([['off'], ['off']]);
  expect(captures(servers[1]!, /error_log \S+ (\w+);/g)).toEqual(['crit']);
});
