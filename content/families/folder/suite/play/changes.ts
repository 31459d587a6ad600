/**
 * Says how one of a program's objects changes when it travels as JSON. Each clause follows "The message holds". These
 * functions run no getter, because only an inspected execution calls them.
 */
import { described } from '#grader/sim/described.ts';

const nameUnitsMax = 30;

/** Undefined if the object arrives whole, apart from what its members may lose. */
export function changeTo(value: object): string | undefined {
  const isList = Array.isArray(value);
  const parent = Object.getPrototypeOf(value) as object | null;
  // The program may have a realm of its own, so its built-in prototypes are not the judge's.
  const isPlain = parent === null || (isList ? Array.isArray(parent) : isRoot(parent));
  if (!isPlain)
    return isList
      ? `${instance(value)}, which arrives as a plain array, without its class or fields.`
      : `${instance(value)}, which arrives as a plain object with only its own public fields. Its class, methods and #private fields stay behind, so send plain data or give it a toJSON().`;
  const lost = Reflect.ownKeys(value).find((key) => (isList ? isNamedMember(key) : isHidden(value, key)));
  if (lost === undefined) return undefined;
  if (typeof lost === 'symbol') return 'a property whose key is a symbol, which does not arrive. Use a string.';
  return isList
    ? `an array with the named property ${described(lost)}, which does not arrive. Put both in an object.`
    : `the property ${described(lost)}, which is not enumerable and so does not arrive.`;
}

export const usedToJson = (value: object): string =>
  `${instance(value)}, which arrives as the JSON that its toJSON() returns, without its class or methods.`;

/** `reason` says what `toJSON` does. */
export const unusedToJson = (value: object, reason: string): string =>
  `${instance(value)}, which arrives with only its public fields, because its toJSON() ${reason}. Convert it yourself.`;

const isRoot = (parent: object): boolean =>
  Object.getPrototypeOf(parent) === null && Object.hasOwn(parent, 'hasOwnProperty');

const isNamedMember = (key: string | symbol): boolean =>
  typeof key === 'symbol' || !/^(?:length|0|[1-9]\d*)$/.test(key);

const isHidden = (holder: object, key: string | symbol): boolean =>
  typeof key === 'symbol' || !Object.prototype.propertyIsEnumerable.call(holder, key);

function instance(value: object): string {
  const name = ownData(ownData(Object.getPrototypeOf(value), 'constructor'), 'name');
  if (name === 'Object') return 'an object';
  return typeof name === 'string' && name !== ''
    ? `an instance of ${name.slice(0, nameUnitsMax)}`
    : 'an object with a prototype of its own';
}

const ownData = (holder: unknown, key: string): unknown =>
  Object.getOwnPropertyDescriptor(Object(holder), key)?.value as unknown;
