/** The suite's objects that one life may use, and the members that it names. Every name is hostile. */
import type { Value } from '#contract/judge/program-protocol.ts';
import { unknownCall } from '../life.ts';

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const isFunction = (value: unknown): boolean => typeof value === 'function';

/** An object with functions cannot travel as JSON, so the program refers to it. */
export const isHolder = (value: unknown): value is object => isObject(value) && Object.values(value).some(isFunction);

/** The environment's members that can travel as JSON, such as a node's id. */
export function constantsOf(environment: object): Record<string, unknown> {
  const constants: Record<string, unknown> = {};
  for (const name of Object.keys(environment)) {
    const value: unknown = Reflect.get(environment, name);
    if (!isFunction(value) && !isHolder(value)) constants[name] = value;
  }
  return constants;
}

const noHolder =
  'A holder is `null` for the environment, the name of one of its objects, or the number of a `call` that made a handle.';

export class Holders {
  readonly #environment: object;
  /** By the number of the call that returned each, such as a watch or a session's client. */
  readonly #handles = new Map<number, object>();

  constructor(environment: object) {
    this.#environment = environment;
  }

  /**
   * Calls a function, or reads any other member. `holder` is null for the environment, the name of one of its members,
   * or a handle's number. The suite checks the arguments, exactly as it does for JavaScript.
   */
  use(holder: Value | undefined, name: Value | undefined, given: readonly unknown[]): unknown {
    const found = this.#find(holder);
    if (!isObject(found)) throw unknownCall(noHolder);
    const member = ownMember(found, name);
    if (member === undefined) throw unknownCall(`Its holder has only these members: ${Object.keys(found).join(', ')}.`);
    return typeof member === 'function' ? Reflect.apply(member, found, given) : member;
  }

  keep(number: number, handle: object): void {
    this.#handles.set(number, handle);
  }

  clear(): void {
    this.#handles.clear();
  }

  #find(holder: Value | undefined): unknown {
    if (holder === null) return this.#environment;
    return typeof holder === 'number' ? this.#handles.get(holder) : ownMember(this.#environment, holder);
  }
}

/** An inherited member, such as `constructor`, would lead out of the contract. */
const ownMember = (holder: object, name: Value | undefined): unknown =>
  typeof name === 'string' && Object.hasOwn(holder, name) ? Reflect.get(holder, name) : undefined;
