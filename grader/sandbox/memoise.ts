/**
 * Calls `make` once per key. A rejection is forgotten, so the next call tries again. Pass `made` if you need to list
 * the results later.
 */
export function memoise<T>(
  make: (key: string) => Promise<T>,
  made = new Map<string, Promise<T>>(),
): (key: string) => Promise<T> {
  return (key) => {
    const known = made.get(key);
    if (known) return known;
    const making = make(key);
    made.set(key, making);
    making.catch(() => made.delete(key));
    return making;
  };
}
