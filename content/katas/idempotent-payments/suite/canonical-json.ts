/**
 * JSON with one text per value (as RFC 8785 has it): object keys sorted by UTF-16 code units, no white space. Two bodies with the same
 * members in another order are the same body.
 */

/** The canonical text of a value that has been through JSON. */
export function canonicalText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalText).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const members = value as Record<string, unknown>;
  const keys = Object.keys(members).sort();
  return `{${keys.map((key) => `${JSON.stringify(key)}:${canonicalText(members[key])}`).join(',')}}`;
}
