/**
 * Makes a pure function remember its latest result for each first argument, for as long as that object lives. It
 * computes again if another argument is not the same. Between two views of a large cohort, few learners' work changes.
 */
export function remembered<First extends object, Rest extends unknown[], Result>(
  compute: (first: First, ...rest: Rest) => Result,
): (first: First, ...rest: Rest) => Result {
  const latest = new WeakMap<First, { rest: Rest; result: Result }>();
  return (first, ...rest) => {
    const known = latest.get(first);
    if (known?.rest.every((argument, index) => argument === rest[index])) return known.result;
    const result = compute(first, ...rest);
    latest.set(first, { rest, result });
    return result;
  };
}
