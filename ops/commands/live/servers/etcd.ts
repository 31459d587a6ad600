/** A real etcd with one member. */
import { get } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { z } from 'zod';
import { type Installed, type Product, programsCalled } from './installed.ts';
import { launchable } from './throwaway.ts';

export const etcd: Product = {
  name: 'etcd',
  find: (machine) => programsCalled(['etcd'], machine).map(installedAt),
  whyMissing: () =>
    'Cannot find etcd on PATH. Install the package etcd-server (Debian, Ubuntu) or etcd (conda-forge, Homebrew).',
};

const installedAt = (path: string): Installed =>
  launchable({
    name: 'etcd',
    path,
    launch(folder, ports) {
      const [clients, peers] = ports.map((port) => `http://127.0.0.1:${port}`);
      const flags = {
        'data-dir': join(folder, 'data'),
        'listen-client-urls': clients,
        'advertise-client-urls': clients,
        'listen-peer-urls': peers,
        'initial-advertise-peer-urls': peers,
        'initial-cluster': `default=${peers}`,
      };
      return {
        command: [path, ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`)],
        // As variables, because a version that lacks one then only warns. A slow disk would make leases run out.
        env: { ETCD_UNSAFE_NO_FSYNC: 'true', ETCD_UNSUPPORTED_ARCH: process.arch },
      };
    },
    async probe(port, signal) {
      z.object({ health: z.literal('true') }).parse(await ask(port, '/health', signal));
      return z.object({ etcdserver: z.string() }).parse(await ask(port, '/version', signal)).etcdserver;
    },
  });

/** An agent of its own keeps the request away from any proxy that the user has set. */
const ask = (port: number, path: string, signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port, path, signal, agent: false }, (body) => resolve(json(body))).on('error', reject);
  });
