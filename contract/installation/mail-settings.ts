/** SMTP_URL, the one setting for mail. Only the mail worker gets it. The site gets a description without credentials. */

export interface MailSettings {
  host: string;
  port: number;
  /** `implicit`: from the first byte. `required` and `if-offered` refer to STARTTLS. */
  tls: 'implicit' | 'required' | 'if-offered' | 'none';
  credentials: { user: string; pass: string } | undefined;
  from: { name: string; address: string };
  /** The site's name in EHLO. `undefined`: the machine's. */
  greeting: string | undefined;
}

const lengthMax = 4000;
const isAddress = (text: string): boolean => /^[\w.+=-]+@[a-z\d][a-z\d.-]*$/i.test(text);
const isLoopback = (host: string): boolean => /^(localhost|127(\.\d+){3}|::1)$/.test(host);

/** Null unless `text` is `smtp[s]://[USER:PASSWORD@]HOST[:PORT][?from=SENDER]`. */
export function readSmtpUrl(text: string | undefined, publicUrl = 'http://localhost'): MailSettings | null {
  const url = text && text.length <= lengthMax ? URL.parse(text) : null;
  if (url === null || !/^smtps?:$/.test(url.protocol) || url.hostname === '' || url.port === '0') return null;
  // Not `searchParams`, which would read an address's plus sign as a space.
  const rest = /^\/?(?:\?from=([^&#]+))?$/.exec(url.pathname + url.search + url.hash);
  const user = decoded(url.username);
  const pass = decoded(url.password);
  const sender = decoded(rest?.[1] ?? '');
  if (rest === null || user === null || pass === null || sender === null || !user !== !pass) return null;
  const from = readSender(sender || defaultSender(user, publicUrl));
  if (from === null) return null;

  const host = url.hostname.toLowerCase().replace(/^\[|\]$/g, '');
  const isTlsPort = url.protocol === 'smtps:' || url.port === '465';
  // A relay on this machine rarely has a valid certificate, and nothing crosses a network on the way to it.
  const tls = isTlsPort ? 'implicit' : user ? 'required' : isLoopback(host) ? 'none' : 'if-offered';
  const port = Number(url.port) || { implicit: 465, required: 587, 'if-offered': 25, none: 25 }[tls];
  return { host, port, tls, credentials: user ? { user, pass } : undefined, from, greeting: greetingOf(publicUrl) };
}

/** Relays want a full name or an address in brackets (RFC 5321, section 4.1.3), and a container's name is neither. */
function greetingOf(publicUrl: string): string | undefined {
  const host = new URL(publicUrl).hostname.replace(/^\[|[\].]$/g, '');
  if (isLoopback(host)) return undefined;
  if (host.includes(':')) return `[IPv6:${host}]`;
  if (/^[\d.]+$/.test(host)) return `[${host}]`;
  return host.includes('.') ? host : undefined;
}

function decoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

/** Most servers let a user send only under their own address. */
const defaultSender = (user: string, publicUrl: string): string =>
  [user, `no-reply@${new URL(publicUrl).hostname}`].find(isAddress) ?? 'no-reply@localhost';

function readSender(text: string): MailSettings['from'] | null {
  const [, name = '', address = text] = /^([^<>\p{Cc}]*)<(.*)>$/u.exec(text) ?? [];
  return isAddress(address) ? { name: name.replaceAll('"', '').trim() || 'Quorum Dojo', address } : null;
}

/** The variables that `mailDescription` reads. */
export const mailEnvironment = (mail: MailSettings | null) => ({
  DOJO_MAIL_SERVER: mail ? `${mail.host}, port ${mail.port}` : '',
  DOJO_MAIL_SENDER: mail?.from.address ?? '',
});

/** What the site knows of the setting. */
export const mailDescription = () => ({
  server: process.env['DOJO_MAIL_SERVER'] ?? '',
  sender: process.env['DOJO_MAIL_SENDER'] ?? '',
});

export const mailIsOn = (): boolean => mailDescription().server !== '';
