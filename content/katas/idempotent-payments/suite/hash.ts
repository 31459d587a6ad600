/** `environment.hash`: SHA-256 of a value's canonical JSON. */
import { canonicalText } from './canonical-json.ts';
import { bodies } from './schedule.ts';
import { sha256 } from './sha256.ts';

const hashOfJson = (json: string): string => sha256(canonicalText(JSON.parse(json)));

/**
 * The hash of every request body, in both orders of its members. The table never grows: a hit needs less stack than a miss, so a cache
 * that handlers could fill would tell one server what another has hashed.
 */
const known: ReadonlyMap<string, string> = new Map(
  bodies
    .flatMap(({ amount, currency, card_token }) => [
      { amount, currency, card_token },
      { card_token, currency, amount },
    ])
    .map((body) => JSON.stringify(body))
    .map((json) => [json, hashOfJson(json)]),
);

/** A value that JSON leaves out counts as null. */
export function hashOf(value: unknown): string {
  const json = (JSON.stringify(value) as string | undefined) ?? 'null';
  return known.get(json) ?? hashOfJson(json);
}
