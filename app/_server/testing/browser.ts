/** Stands in for `next/headers`, with one browser's cookies. */
export const jar = new Map<string, string>();

export const headers = async () => new Headers();

export const cookies = async () => ({
  has: (name: string) => jar.has(name),
  get: (name: string) => (jar.has(name) ? { value: jar.get(name) } : undefined),
  getAll: () => [...jar].map(([name, value]) => ({ name, value })),
  set: (name: string, value: string, { maxAge }: { maxAge: number }) =>
    maxAge === 0 ? jar.delete(name) : jar.set(name, value),
});
