/** A browser may be newer or older than the judge's engine. Run must not succeed with a method that Submit lacks. */
import { allowedGlobals } from '../sandbox/realm/harden.ts';

/** The members' names, by holder: `Map`, `Map.prototype`. */
export type BuiltIns = Record<string, string[]>;

function holdersIn(global: object): Map<string, object> {
  const holders = new Map<string, object>();
  for (const name of [...allowedGlobals].map(String).filter((one) => /^[A-Z]/.test(one))) {
    const value = Reflect.get(global, name) as { prototype?: object };
    if (Object(value) !== value) continue;
    holders.set(name, value);
    if (value.prototype) holders.set(`${name}.prototype`, value.prototype);
  }
  return holders;
}

export const builtInsOf = (global: object): BuiltIns =>
  Object.fromEntries([...holdersIn(global)].map(([path, holder]) => [path, Object.getOwnPropertyNames(holder)]));

/** Removes the members that the judge lacks, and returns the names that only the judge has. */
export function alignBuiltIns(global: object, judge: BuiltIns): string[] {
  const holders = holdersIn(global);
  return Object.entries(judge).flatMap(([path, names]) => {
    const holder = holders.get(path);
    if (!holder) return [path];
    for (const name of Object.getOwnPropertyNames(holder))
      if (!names.includes(name)) Reflect.deleteProperty(holder, name);
    return names.filter((name) => !(name in holder));
  });
}
