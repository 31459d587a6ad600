/**
 * Whether a request began on this machine. A reverse proxy connects from here too, on behalf of anybody, so the socket
 * alone cannot tell.
 */
import type { IncomingHttpHeaders } from 'node:http';
import type { Settings } from '../settings.ts';

interface Arrival {
  headers: IncomingHttpHeaders;
  httpVersion: string;
  socket: { remoteAddress?: string | undefined };
}

type Place = Pick<Settings, 'host' | 'port' | 'publicUrl' | 'trustProxy'>;

const isLoopback = (host = ''): boolean => /^(localhost|(::ffff:)?127(\.\d+){3}|\[?::1\]?)$/.test(host);

/**
 * Browsers reach the site at an address that it does not listen on, and nothing guarantees that the proxy marks its
 * requests.
 */
function mayHaveSilentProxy({ host, port, publicUrl, trustProxy }: Place): boolean {
  const url = new URL(publicUrl);
  const isDirect =
    url.protocol === 'http:' && Number(url.port || 80) === port && (isLoopback(url.hostname) || !isLoopback(host));
  return !isDirect && !trustProxy;
}

/** Call it before `normaliseForwarding` removes the proxy's marks. */
export function isFromThisMachine({ headers, httpVersion, socket }: Arrival, place: Place): boolean {
  const isMarked = Object.keys(headers).some((name) => /^(x-forwarded-|forwarded$|x-real-ip$|via$)/.test(name));
  return (
    isLoopback(socket.remoteAddress) &&
    // Also keeps out a page whose own host name was made to point here.
    isLoopback(URL.parse(`http://${headers.host}`)?.hostname) &&
    !isMarked &&
    // A bare `proxy_pass` adds no header, but speaks HTTP/1.0.
    httpVersion !== '1.0' &&
    !mayHaveSilentProxy(place)
  );
}
