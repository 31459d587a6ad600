/**
 * Picks the real mistakes from TypeScript's semantic errors in JavaScript. The checker has to guess most types there, and
 * right code often contradicts its guess, so this keeps errors about names and grammar, and drops those about types.
 */

export interface CheckerError {
  code: number;
  /** Offsets in the source. */
  start: number;
  end: number;
  message: string;
}

const codes = {
  unknownName: [2304, 2552, 2580, 2581, 2582, 2583, 2584, 2591, 2592, 2593, 2662, 2663, 2693, 18004],
  unknownImport: [2305, 2307, 2694, 2724, 2792],
  declaredTwice: [2323, 2393, 2451],
  usedTooEarly: [2377, 2448, 2449, 17009],
  assignedConstant: [2588],
};
const certain = new Set(Object.values(codes).flat());
const unknownProperty = new Set([2339, 2551]);

/** TypeScript numbers its errors of grammar, such as a misplaced `await`, below 2000. A few of those concern types. */
const isGrammar = ({ code, message }: CheckerError): boolean => code < 2000 && !/\btype\b/i.test(message);

export const isJavaScriptMistake = (error: CheckerError, source: string, contract: string): boolean =>
  unknownProperty.has(error.code) ? isMisspelt(error, source, contract) : certain.has(error.code) || isGrammar(error);

/** Ways to give `this` a property that the checker cannot follow. */
const extendsThis = /Object\.(assign|definePropert\w+)\(\s*this\b|\.prototype\b|\bthis\[|\bextends (?!Error\b)/;

/** A property that the checker misses may still exist, if the program or the contract defines that name somewhere. */
function isMisspelt({ start, end, message }: CheckerError, source: string, contract: string): boolean {
  const name = source.slice(start, end).replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  if (name.startsWith('#')) return true;
  if (/on type '(unknown|never|object|\{\})'/.test(message)) return false;
  // As in `a.name = 1`, `a.name ??= 1` and `[a.name, b] = pair`.
  const assigned = new RegExp(String.raw`\.${name}\s*(\?\?|\|\||(,[\w\s.,:#]*)?[\]}]\s*)?=(?![=>])`);
  if (assigned.test(source)) return false;
  if (source.endsWith('this.', start) && !extendsThis.test(source)) return true;
  // As a key, a field or a method.
  const defined = new RegExp(String.raw`(?<![\w$.])${name}(['"]|\??\s*[:,}(=])`);
  return ![source.slice(0, start), source.slice(end), contract].some((text) => defined.test(text));
}
