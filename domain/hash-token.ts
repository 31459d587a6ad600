/** Links and tokens are stored only as their SHA-256, so a stolen database opens none of them. */
import { createHash } from 'node:crypto';

/** The token is 256 random bits, so that no salt and no slow hash is needed. */
export const hashToken = (token: string): Uint8Array<ArrayBuffer> =>
  new Uint8Array(createHash('sha256').update(token, 'utf8').digest());
