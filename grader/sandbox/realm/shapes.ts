/**
 * What kind of object a prototype stands for. It goes by names and reads only data, because in a warm isolate the
 * program's built-ins are not the judge's. A program may fake a name, and the intrinsic that reads it then throws.
 */
import { fieldLimits } from '#contract/judge/field-limits.ts';
import { privateNamesIn } from './private-names.ts';

export interface Shape {
  /** The class's name. Empty for a plain object. */
  name: string;
  /** The built-in class that it is or extends, if its state is not in properties. */
  builtIn: string | undefined;
  privateNames: string[];
}

const builtIns = /^(?:Map|Set|Date|RegExp|Promise|WeakMap|WeakSet|ArrayBuffer|DataView|(?:Async)?Generator)$/;
/** A longer chain of classes is nobody's design. */
const ancestorsMax = 8;

const dataOf = (holder: object, key: PropertyKey): unknown => Reflect.getOwnPropertyDescriptor(holder, key)?.value;

const textOf = (holder: unknown, key: PropertyKey): string => {
  const value = Object(holder) === holder ? dataOf(holder as object, key) : undefined;
  return typeof value === 'string' && value.length <= fieldLimits.textUnitsMax ? value : '';
};

/** `ownTextOf` gives a class's text if the program wrote it, and otherwise nothing. */
export function shapeOf(prototype: object | null, ownTextOf: (made: object) => string): Shape {
  const shape: Shape = { name: '', builtIn: undefined, privateNames: [] };
  let ancestor = prototype;
  for (let nth = 0; ancestor !== null && nth < ancestorsMax; nth++) {
    const parent = Reflect.getPrototypeOf(ancestor);
    if (parent === null) break;
    const made = dataOf(ancestor, 'constructor');
    const text = typeof made === 'function' ? ownTextOf(made) : '';
    const name = textOf(made, 'name') || textOf(ancestor, Symbol.toStringTag);
    shape.name ||= name;
    if (text === '' && builtIns.test(name)) shape.builtIn = name;
    if (text.startsWith('class')) shape.privateNames.unshift(...privateNamesIn(text).slice(0, fieldLimits.entriesMax));
    ancestor = parent;
  }
  return shape;
}
