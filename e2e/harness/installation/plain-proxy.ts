/**
 * A reverse proxy for two sites that tells them no more than nginx does with a bare `proxy_pass`: HTTP/1.0,
 * `Connection: close`, the site's inner address as Host, no X-Forwarded-Host. It takes pages from the first site and
 * everything else from the second, so that each form reaches a machine that did not render it.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

export interface PlainProxy {
  url: string;
  close(): void;
}

/** Listens on a free port. The sites are given by their ports. */
export async function startPlainProxy(sites: readonly [pages: number, everythingElse: number]): Promise<PlainProxy> {
  const open = new Set<Socket>();
  const server = createServer((browser) => {
    open.add(browser);
    browser.once('close', () => open.delete(browser)).on('error', () => browser.destroy());
    readHead(browser, (head) => {
      const isPage = /^GET .*^accept: text\/html/ims.test(head);
      const sitePort = isPage ? sites[0] : sites[1];
      const site = connect(sitePort, '127.0.0.1').on('error', () => browser.destroy());
      site.write(passOn(head, `127.0.0.1:${sitePort}`), 'latin1');
      browser.pipe(site).pipe(browser);
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}`,
    close() {
      server.close();
      open.forEach((browser) => browser.destroy());
    },
  };
}

/** Reads a request's head, and puts back the part of the body that came with it. */
function readHead(browser: Socket, done: (head: string) => void): void {
  let read = '';
  const take = (chunk: Buffer) => {
    read += chunk.toString('latin1');
    const end = read.indexOf('\r\n\r\n');
    if (end < 0) return;
    browser.off('data', take).pause();
    browser.unshift(Buffer.from(read.slice(end + 4), 'latin1'));
    done(read.slice(0, end));
  };
  browser.on('data', take);
}

function passOn(head: string, host: string): string {
  const [request, ...headers] = head.split('\r\n');
  return [
    request!.replace(/HTTP\/1\.1$/, 'HTTP/1.0'),
    `Host: ${host}`,
    'Connection: close',
    ...headers.filter((header) => !/^(host|connection):/i.test(header)),
    '\r\n',
  ].join('\r\n');
}
