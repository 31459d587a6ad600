/** What the walls are tried against: a listener, a file and a process, all made for the purpose. Nothing else is ever aimed at. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** What this machine would not let us make is missing, and its wall counts as untried. */
export interface Targets {
  /** Of a listener on 127.0.0.1: it stands for the database. */
  port?: number;
  /** For its owner alone, like DATA_DIR. */
  folder?: string;
  /** In that folder: it stands for the site's secret. */
  file?: string;
  /** Of a process of our user: it stands for the worker. */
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
