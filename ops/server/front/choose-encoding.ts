/** Reads Accept-Encoding (RFC 9110, section 12.5.3). */

export type Compression = 'br' | 'gzip';

/** A smaller answer fits in one packet anyway. */
export const compressedBytesMin = 1024;

/** The client's favourite among `offered`, and of equals the first. Null if the answer should stay as it is. */
export function chooseEncoding(header: string | undefined, offered: readonly Compression[]): Compression | null {
  const weights = new Map<string, number>();
  for (const item of (header ?? '').toLowerCase().split(',')) {
    const [name, weight] = item.split(/\s*;\s*q=/);
    weights.set(name!.trim(), Number(weight ?? 1) || 0);
  }
  const weightOf = (name: string): number => weights.get(name) ?? weights.get('*') ?? 0;
  const best = offered.reduce((one, other) => (weightOf(other) > weightOf(one) ? other : one));
  return weightOf(best) > 0 && weightOf(best) >= weightOf('identity') ? best : null;
}
