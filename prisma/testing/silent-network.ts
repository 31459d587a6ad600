/**
 * A network between a test and its database that can fall silent, as a firewall does: it drops bytes and closes
 * nothing.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

export interface SilentNetwork {
  /** The database's address through this network. */
  url: string;
  /** Drops all bytes from now on. Resolves once a client has sent some. */
  silence(): Promise<void>;
  restore(): void;
  close(): void;
}

export async function startSilentNetwork(databaseUrl: string): Promise<SilentNetwork> {
  const url = new URL(databaseUrl);
  const target = { host: url.hostname, port: Number(url.port) };
  const open = new Set<Socket>();
  let dropped: (() => void) | undefined;
  const forward = (from: Socket, to: Socket, onDrop: () => void): void => {
    open.add(from);
    from.on('data', (bytes) => void (dropped ? onDrop() : to.write(bytes)));
    from.on('error', () => {}).on('close', () => to.destroy());
  };
  const server = createServer((client) => {
    const database = connect(target);
    forward(client, database, () => dropped?.());
    forward(database, client, () => {});
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url.port = String((server.address() as AddressInfo).port);
  return {
    url: url.href,
    silence: () => new Promise((resolve) => (dropped = resolve)),
    restore: () => (dropped = undefined),
    close() {
      server.close();
      open.forEach((socket) => socket.destroy());
    },
  };
}
