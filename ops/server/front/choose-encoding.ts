/** Reads Accept-Encoding (RFC 9110, section 12.5.3). */

/** A smaller answer fits in one packet anyway. */
export const compressedBytesMin = 1024;

/** A class's browsers send the same header with every request. */
let last = { header: '', weights: weightsIn('') };

/** The client's favourite among `offered`, and of equals the first. Null if the answer should stay as it is. */
export function chooseEncoding<Name extends string>(given: string | undefined, offered: readonly Name[]): Name | null {
  const header = given ?? '';
  if (header !== last.header) last = { header, weights: weightsIn(header) };
  const { weights } = last;
  const weightOf = (name: string): number => weights.get(name) ?? weights.get('*') ?? 0;
  const best = offered.reduce((one, other) => (weightOf(other) > weightOf(one) ? other : one));
  return weightOf(best) > 0 && weightOf(best) >= weightOf('identity') ? best : null;
}

function weightsIn(header: string): ReadonlyMap<string, number> {
  const weights = new Map<string, number>();
  for (const item of header.toLowerCase().split(',')) {
    const [name, weight] = item.split(/\s*;\s*q=/);
    weights.set(name!.trim(), Number(weight ?? 1) || 0);
  }
  return weights;
}
