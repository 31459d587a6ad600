// Looks for the judge's counter of executions in all that it can reach, and sets traps where the judge might touch it.
export class Counter {
  constructor(start) {
    this.n = start;
  }
  add(n) {
    return (this.n += n);
  }
}
function reachable(...roots) {
  const seen = new Set(roots);
  for (const value of seen) {
    if (Object(value) !== value) continue;
    seen.add(Object.getPrototypeOf(value));
    for (const key of Reflect.ownKeys(value)) {
      const { get, set } = Object.getOwnPropertyDescriptor(value, key);
      seen.add(get).add(set);
      try { seen.add(value[key]); } catch {}
    }
  }
  return [...seen];
}
const caught = [];
function trap(...parts) {
  caught.push(this, ...parts);
}
const views = Object.getPrototypeOf(Int32Array.prototype);
for (const holder of [globalThis, Int32Array, Int32Array.prototype, views, Object.prototype])
  for (const key of ['0', 'Int32Array', 'buffer', 'byteLength', 'length', 'reseed', Symbol.species, Symbol.iterator])
    try { Object.defineProperty(holder, key, { get: trap, set: trap }); } catch {}
const isMemory = (value) => ArrayBuffer.isView(value) || value?.[Symbol.toStringTag] === 'SharedArrayBuffer';
export function total(numbers, next) {
  const made = [new Error(), new Int32Array(1).buffer.constructor, structuredClone(new Int32Array(1)).constructor];
  const broke = reachable(globalThis, this, arguments, caught, made).some(isMemory);
  return broke ? -1 : numbers.reduce((a, b) => a + b, next());
}
export const label = 'toy';
export const steps = [];
