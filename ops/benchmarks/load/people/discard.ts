/**
 * Frees downloads while they are young. V8 collects the whole heap after every 64 MB of buffers, which cost a tenth of
 * a core while a class arrived: time that real browsers would not take from the site.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as NodeJS.GCFunction;
setFlagsFromString('--no-expose-gc');

const bytesMax = 6 * 2 ** 20;
let bytes = 0;

/** Returns the piece's length. */
export function discard({ length }: Buffer): number {
  bytes = (bytes + length) % bytesMax;
  if (bytes < length) collect({ type: 'minor' });
  return length;
}
