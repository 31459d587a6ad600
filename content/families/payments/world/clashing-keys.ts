/** Works out, from the names that a handler has given its entries, which two Idempotency-Keys would share an entry. */
import { hashOfJson } from './hash.ts';
import type { Run } from './runs.ts';
import type { RequestPlan } from './schedule.ts';

/** What a handler puts around a key to name an entry. */
interface Affixes {
  prefix: string;
  suffix: string;
}

/** Every name is compared with every other. */
const namesMax = 8;
/** A name may hold only the start of a hash, but this many digits identify it. */
const digitsMin = 8;
const unusedKey = 'order-90';

/** The plan with its final key. It goes by the entries of the execution's first key. */
export function withKeyChosen(plan: RequestPlan, runs: readonly Run[]): RequestPlan {
  if (plan.clash === undefined) return plan;
  const { clash, ...plain } = plan;
  const key = runs[0]?.plan.key;
  if (!key) return plain;
  const own = runs.filter((run) => run.plan.key === key);
  const calls = own.flatMap((run) => run.storeCalls);
  const hashed = [...new Set(own.flatMap((run) => run.hashed))];
  const names = [...new Set(calls.flatMap(({ storeKey }) => storeKey ?? []))].slice(0, namesMax);
  return { ...plain, key: clashingKeys(key, names, hashed).flat()[clash] ?? plan.key };
}

/** Pairs of valid keys. `names` are those of the entries for `key`, and `hashed` is as in `Run`. */
export function clashingKeys(key: string, names: readonly string[], hashed: readonly string[] = []): string[][] {
  const pairs = pairsAmong(key, names);
  if (names.length < 2 || hashed.length === 0) return pairs;
  // A hash of a hash comes later in the list, so only the outer one is spelt out.
  const hidden = pairsAmong(key, hashed.reduce(withHashSpeltOut, names));
  return [...pairs, ...hidden];
}

/** Equal values have equal hashes, so the value can stand in for its hash. No key can imitate the marks around it. */
function withHashSpeltOut(names: readonly string[], json: string): readonly string[] {
  const hash = hashOfJson(json);
  return names.map((name) => {
    const at = name.indexOf(hash.slice(0, digitsMin));
    if (at < 0) return name;
    let digits = digitsMin;
    while (digits < hash.length && name[at + digits] === hash[digits]) digits++;
    return `${name.slice(0, at)}\0${json}\0${name.slice(at + digits)}`;
  });
}

function pairsAmong(key: string, names: readonly string[]): string[][] {
  return names
    .flatMap((name, index) => names.slice(0, index).map((earlier) => pairFor(key, earlier, name)))
    .filter((pair) => pair.every(isValid));
}

function pairFor(key: string, oneName: string, otherName: string): (string | null)[] {
  const one = affixesIn(oneName, key);
  const other = affixesIn(otherName, key);
  // A name without the key, such as its hash, may still be another key's name.
  if (!one) return [key, other && keyIn(oneName, other)];
  if (!other) return [key, keyIn(otherName, one)];
  const shared = longer(one.prefix, other.prefix) + unusedKey + longer(one.suffix, other.suffix);
  return [keyIn(shared, one), keyIn(shared, other)];
}

function affixesIn(name: string, key: string): Affixes | null {
  const at = name.indexOf(key);
  return at < 0 ? null : { prefix: name.slice(0, at), suffix: name.slice(at + key.length) };
}

const keyIn = (name: string, { prefix, suffix }: Affixes): string | null =>
  name.startsWith(prefix) && name.endsWith(suffix) ? name.slice(prefix.length, name.length - suffix.length) : null;

const longer = (one: string, other: string): string => (one.length > other.length ? one : other);

/** As the prompts define a key. No header carries a control character, so one is a safe separator. */
const isValid = (key: string | null): key is string =>
  key !== null && key !== '' && key.length <= 255 && key === key.trim() && !/[\p{Cc}\p{Cs}]/u.test(key);
