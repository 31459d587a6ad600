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
const nearlyKnownProperty = 2551;
const unknownProperty = new Set([2339, nearlyKnownProperty]);

/** TypeScript numbers its errors of grammar, such as a misplaced `await`, below 2000. A few of those concern types. */
const isGrammar = ({ code, message }: CheckerError): boolean => code < 2000 && !/\btype\b/i.test(message);

export const isJavaScriptMistake = (error: CheckerError, source: string, contract: string): boolean =>
  unknownProperty.has(error.code) ? isMisspelt(error, source, contract) : certain.has(error.code) || isGrammar(error);

/** Ways to give `this` a property that the checker cannot follow. */
const extendsThis = /Object\.(assign|definePropert\w+)\(\s*this\b|\.prototype\b|\bthis\[|\bextends (?!Error\b)/;

const builtIns = [String, Number, Array, Set, Map, Promise];

/** Whether the variable before the dot at `start` gets a second value. The checker keeps the type of its first. */
function isReassigned(source: string, start: number): boolean {
  const variable = /(?<![\w.])(\w+)\??\.$/.exec(source.slice(0, start))?.[1];
  return (
    variable !== undefined && new RegExp(String.raw`(?<![\w.]|(let|const|var) )${variable}\s*=(?![=>])`).test(source)
  );
}

/** A property that the checker misses may still exist, if the program or the contract defines that name somewhere. */
function isMisspelt({ code, start, end, message }: CheckerError, source: string, contract: string): boolean {
  const name = source.slice(start, end).replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  if (name.startsWith('#')) return true;
  if (/on type '(unknown|never|object|\{\})'/.test(message)) return false;
  // As in `a.name = 1`, `a.name ??= 1` and `[a.name, b] = pair`.
  const assigned = new RegExp(String.raw`\.${name}\s*(\?\?|\|\||(,[\w\s.,:#]*)?[\]}]\s*)?=(?![=>])`);
  if (assigned.test(source)) return false;
  const isOnThis = source.endsWith('this.', start);
  if (isOnThis && !extendsThis.test(source)) return true;

  // For a union, a second line names the member that lacks the property.
  const mayHaveOtherType = message.includes('\n') || isReassigned(source, start);
  if (mayHaveOtherType && builtIns.some(({ prototype }) => name in prototype)) return false;
  // The starters list fields in comments, which define nothing.
  const rest = (source.slice(0, start) + source.slice(end)).replaceAll(/\s\/\/.*/g, '');
  const word = String.raw`(?<![\w$.])${name}`;
  const outsideArguments = String.raw`${word}(?<!\((?:[^(){}]|\([^()]*\))*)`;
  const isKey = new RegExp(String.raw`${word}['"]|${outsideArguments}\s*[:,}=]`).test(rest);
  if (!mayHaveOtherType && !isOnThis) {
    const type = /on type '(\w+)'/.exec(message)?.[1];
    // Only the judge makes these two. A program may add a key to the contract's other types, such as a log's entry.
    if (code === nearlyKnownProperty || type === 'Environment' || type === 'Request') return true;
    if (type !== undefined && contract.includes(`interface ${type} `)) return !isKey;
  }
  const isMethod = new RegExp(String.raw`${outsideArguments}\s*\((?:[^()]|\([^()]*\))*\)\s*\{`).test(rest);
  return !isKey && !isMethod && !new RegExp(String.raw`${word}(['"]|\??[:(])`).test(contract);
}
