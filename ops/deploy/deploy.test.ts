/** The files for service managers and proxies, compared with what they run. No test here has their engines. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bodyTooLarge, draftLimit, reportLimit } from '#contract/access/body-limits.ts';
import { root } from '../build/root.ts';
import { captures } from '../checks/manual/testing/pages.ts';
import { environment, readSettings } from '../server/settings.ts';

const read = (file: string) => readFileSync(join(root, file), 'utf8');

test('the image builds and starts modules that exist', () => {
  const modules = captures(read('Dockerfile'), /\b(ops\/[\w-]+\.\w+)/g);
  expect(modules).toContain('ops/start.ts');
  expect(modules.filter((module) => !existsSync(join(root, module)))).toEqual([]);
});

test('the compose file passes on exactly the settings that the image leaves open', () => {
  const passed = captures(read('compose.yaml'), /^ +([A-Z_]+): /gm).filter((name) => !name.startsWith('POSTGRES_'));
  expect([...passed, 'HOST', 'PORT', 'DATA_DIR'].toSorted()).toEqual(Object.keys(environment.shape).toSorted());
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

test('nginx lets a report through only at its own address, and refuses in the site’s words', () => {
  const conf = read('ops/deploy/nginx.conf');
  const [draft, report] = [draftLimit, reportLimit].map(({ bytes }) => `${bytes / 2 ** 20}m`);
  expect(captures(conf, /client_max_body_size (\w+)/g)).toEqual([draft, report]);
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
