/** A real Redis primary, which keeps nothing on disk. */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { type Installed, type Machine, type Product, programsCalled } from './installed.ts';
import { launchable } from './throwaway.ts';

const advice = 'Install the package redis-server (conda-forge) or redis (Homebrew), 8.4 or later, and put it on PATH.';

export const redis: Product = {
  name: 'Redis',
  find: (machine) => copiesOn(machine).flatMap(({ path, version }) => (hasDelex(version) ? installedAt(path) : [])),
  whyMissing(machine) {
    const [unfit] = copiesOn(machine);
    if (!unfit) return `Cannot find redis-server on PATH. ${advice}`;
    const why = unfit.version ? `is Redis ${unfit.version}, which lacks IFEQ and DELEX` : 'reports no Redis version';
    return `${unfit.path} ${why}. ${advice}`;
  },
};

/** Debian's redis-server is a link to redis-check-rdb, which acts by the name that it is called by. */
const keepingLinks = (machine: Machine): Machine => ({
  ...machine,
  locate: (file, use) => machine.locate(file, use) && file,
});

const copiesOn = (machine: Machine) =>
  programsCalled(['redis-server'], keepingLinks(machine)).map((path) => ({
    path,
    version: /^Redis server v=([\d.]+)/.exec(machine.versionOf(path))?.[1],
  }));

function hasDelex(version = ''): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major > 8 || (major === 8 && minor >= 4);
}

const installedAt = (path: string): Installed =>
  launchable({
    name: 'Redis',
    path,
    launch: (_folder, [port]) => ({
      command: [path, '--bind', '127.0.0.1', '--port', String(port), '--save', ''],
      env: {},
    }),
    async probe(port, signal) {
      const socket = connect({ host: '127.0.0.1', port, signal });
      socket.write('INFO server\r\nQUIT\r\n');
      const version = /^redis_version:([\d.]+)/m.exec(await text(socket))?.[1];
      if (version === undefined) throw new Error('Redis is not serving yet.');
      return version;
    },
  });
