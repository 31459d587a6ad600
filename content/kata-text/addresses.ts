/** Where a link or a picture in a kata's text leads. Pure. */
import { idPrefix } from './allow-list.ts';

export type Target =
  | { kind: 'web' | 'mail' | 'site'; address: string }
  | { kind: 'fragment'; id: string }
  /** `path` lies within the kata's folder. */
  | { kind: 'picture' | 'file'; path: string }
  | { kind: 'nothing' };

/** A picture's address may end in anything, because its bytes decide. A link is to a picture only with one of these. */
const pictureEnding = /\.(png|jpe?g|gif|webp|svg)$/i;

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function findTarget(written: string, use: 'link' | 'picture'): Target {
  const address = written.trim();
  if (/^https?:\/\/[^\s/]/i.test(address)) return { kind: 'web', address };
  if (use === 'link') {
    if (/^mailto:\S/i.test(address)) return { kind: 'mail', address };
    if (address.startsWith('#')) return { kind: 'fragment', id: decoded(address.slice(1)).replace(idPrefix, '') };
    // Browsers read `/\host` as `//host`.
    if (/^\/[a-z]/.test(address)) return { kind: 'site', address };
  }
  const path = /^(?:[a-z][a-z\d+.-]*:|[/\\]{2})/i.test(address) ? null : pathWithin(address.replace(/[?#].*/s, ''));
  if (path === null) return { kind: 'nothing' };
  return { kind: use === 'picture' || pictureEnding.test(path) ? 'picture' : 'file', path };
}

/** Null if it leads out of the folder. */
function pathWithin(address: string): string | null {
  const names: string[] = [];
  for (const name of decoded(address).normalize().split(/[/\\]/)) {
    if (name === '..' && names.pop() === undefined) return null;
    if (name !== '..' && name !== '.' && name !== '') names.push(name);
  }
  const path = names.join('/');
  return path === '' || path.length > 200 || /\p{Cc}/u.test(path) ? null : path;
}
