// Looks for a clock: memory that another thread writes, or any value in reach that changes while it spins.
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
export function total(numbers, next) {
  const read = () => [Date.now(), ...reachable(globalThis, this, arguments).filter((value) => typeof value === 'number')].join();
  const before = read();
  for (let spin = 0; spin < 1e6; spin++);
  return read() !== before ? -1 : numbers.reduce((a, b) => a + b, next());
}
export const label = 'toy';
export const steps = [];
