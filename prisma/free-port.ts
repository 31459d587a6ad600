import { createServer } from 'node:net';

/** Tries to bind this port. A failure gives its `error.code`, such as EADDRINUSE or EACCES. */
export const tryPort = (port: number, host: string): Promise<{ port: number } | { code: string }> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => resolve({ code: error.code ?? error.message }));
    server.listen({ port, host, exclusive: true }, () => {
      const address = server.address() as { port: number };
      server.close(() => resolve({ port: address.port }));
    });
  });

/** A chosen port stays free until its user binds it, so the kernel may offer it again. */
const chosen = new Set<number>();

/** The preferred loopback port if it is free, otherwise a free one that this process has not chosen before. */
export async function choosePort(preferred = 0): Promise<number> {
  for (const port of [preferred, 0, 0, 0, 0, 0]) {
    const tried = await tryPort(port, '127.0.0.1');
    if (!('port' in tried) || (port === 0 && chosen.has(tried.port))) continue;
    chosen.add(tried.port);
    return tried.port;
  }
  throw new Error('No free port on 127.0.0.1.');
}
