/**
 * A real PostgreSQL of another major version for tests: the machine's, or else Debian's, unpacked without installing
 * it.
 */
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, globSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface OtherPostgres {
  major: string;
  bin: string;
}

/** Below `root`, as Debian lays it out. The product needs 15 or later. */
function find(root: string, ownMajor: string): OtherPostgres | undefined {
  return globSync(join(root, 'usr/lib/postgresql/*/bin/initdb'))
    .map((initdb) => ({ major: initdb.split('/').at(-3)!, bin: join(initdb, '..') }))
    .find(({ major }) => major !== ownMajor && Number(major) >= 15);
}

/** `undefined` on a system that has neither such a server nor apt, or whose apt has only our own version. */
export function otherPostgres(ownMajor: string, scratch: string): OtherPostgres | undefined {
  return find('/', ownMajor) ?? (existsSync('/usr/bin/apt-get') ? unpackDebians(ownMajor, scratch) : undefined);
}

/**
 * apt works in `scratch` alone, so this needs no root. Installing the package would also start a server on the machine.
 */
function unpackDebians(ownMajor: string, scratch: string): OtherPostgres | undefined {
  const lists = join(scratch, 'lists');
  const cache = join(scratch, 'cache');
  const root = join(scratch, 'root');
  const bin = join(scratch, 'bin');
  for (const folder of [join(lists, 'partial'), join(cache, 'archives/partial'), root, bin])
    mkdirSync(folder, { recursive: true });
  const options = [
    `Dir::State::Lists=${lists}`,
    `Dir::Cache=${cache}`,
    `Dir::Cache::Archives=${cache}/archives`,
    'Debug::NoLocking=1',
  ];
  const run = (program: string, ...args: string[]) =>
    execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe', env: { ...process.env, LC_ALL: 'C' } });
  const apt = (program: string, ...args: string[]) =>
    run(program, ...options.flatMap((option) => ['-o', option]), ...args);
  apt('apt-get', 'update', '-q');
  const server = /postgresql-\d+/.exec(apt('apt-cache', 'depends', 'postgresql'))![0];
  apt('apt-get', 'install', '-qy', '--download-only', '--reinstall', '--no-install-recommends', server);
  for (const archive of globSync(join(cache, 'archives/*.deb'))) run('dpkg-deb', '--extract', archive, root);
  const found = find(root, ownMajor);
  if (!found) return undefined;
  // The server gets none of our environment, so these scripts point it to the libraries that the machine lacks.
  const libraries = globSync(join(root, '{,usr/}lib/*-linux-*')).join(':');
  for (const program of ['initdb', 'postgres']) {
    writeFileSync(
      join(bin, program),
      `#!/bin/sh\nLD_LIBRARY_PATH='${libraries}' exec '${found.bin}/${program}' "$@"\n`,
    );
    chmodSync(join(bin, program), 0o755);
  }
  chmodSync(bin, 0o755);
  return { major: found.major, bin };
}
