/**
 * The targets for testing the walls: a listener, a file and a process, all created for the purpose. The trials aim at
 * nothing else.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** A target that this machine would not let us create is absent, and its wall counts as untried. */
export interface Targets {
  /** The port of a listener on 127.0.0.1, which stands in for the database. */
  port?: number;
  /** A folder that only its owner can access, like DATA_DIR. */
  folder?: string;
  /** A file in that folder, which stands in for the site's secret. */
  file?: string;
  /** A process that runs as our user, which stands in for the worker. */
  pid?: number;
}

type Undo = (() => unknown)[];

/** Makes the targets, the folder within `parent`, and removes them when `use` is done. */
export async function withTargets<T>(parent: string | undefined, use: (targets: Targets) => Promise<T>): Promise<T> {
  const undo: Undo = [];
  const made = await Promise.allSettled([listener(undo), secret(parent ?? tmpdir(), undo), bystander(undo)]);
  try {
    return await use(made.reduce((all, one) => (one.status === 'fulfilled' ? { ...all, ...one.value } : all), {}));
  } finally {
    await Promise.allSettled(undo.map(async (one) => await one()));
  }
}

async function listener(undo: Undo): Promise<Targets> {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  undo.push(() => server.close());
  return { port: (server.address() as AddressInfo).port };
}

async function secret(parent: string, undo: Undo): Promise<Targets> {
  const folder = await mkdtemp(resolve(parent, 'quorum-dojo-walls-'));
  undo.push(() => rm(folder, { recursive: true, force: true }));
  const file = join(folder, 'stand-in');
  await writeFile(file, 'not a secret\n', { mode: 0o600 });
  return { folder, file };
}

/** It waits for the end of its input, so it cannot outlive us. */
async function bystander(undo: Undo): Promise<Targets> {
  const child = spawn('cat', { stdio: ['pipe', 'ignore', 'ignore'] });
  await once(child, 'spawn');
  const gone = once(child, 'close');
  undo.push(() => (child.kill('SIGKILL'), gone));
  return { pid: child.pid! };
}
