/** HTTPS on 127.0.0.1, with a certificate that openssl makes for the occasion. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { createServer } from 'node:tls';

export type Certificate = Record<'key' | 'cert' | 'certFile', string>;

export function makeCertificate(folder: string): Certificate {
  const keyFile = join(folder, 'key.pem');
  const certFile = join(folder, 'cert.pem');
  const request = 'req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=localhost -addext subjectAltName=DNS:localhost';
  execFileSync('openssl', [...request.split(' '), '-keyout', keyFile, '-out', certFile], { stdio: 'pipe' });
  return { key: readFileSync(keyFile, 'utf8'), cert: readFileSync(certFile, 'utf8'), certFile };
}

/** Decrypts, and passes the bytes on to a site's port. */
export async function startHttpsProxy(certificate: Certificate, port: number): Promise<{ url: string; close(): void }> {
  const server = createServer(certificate, (browser) => {
    pipeline(browser, connect(port, '127.0.0.1'), browser, () => browser.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => void server.close() };
}
