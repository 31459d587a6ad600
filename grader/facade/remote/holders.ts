/** The suite's objects that one life may use, and the members that it names. Every name is hostile. */
import type { Value } from '#contract/judge/program-protocol.ts';
import { unknownCall } from '../life.ts';

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const isFunction = (value: unknown): boolean => typeof value === 'function';

/** An object with functions cannot travel as JSON, so the program refers to it. */
const isHolder = (value: unknown): value is object => isObject(value) && Object.values(value).some(isFunction);

/** The environment's members that can travel as JSON, such as a node's id. */
export const constantsOf = (environment: object): object =>
  Object.fromEntries(Object.entries(environment).filter(([, value]) => !isFunction(value) && !isHolder(value)));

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
    const member = ownMember(found, name);
    return typeof member === 'function' ? Reflect.apply(member, found, given) : member;
  }

  /** Keeps a call's result, if it is a handle. */
  keep(number: number, result: unknown): void {
    if (isHolder(result)) this.#handles.set(number, result);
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
function ownMember(holder: unknown, name: Value | undefined): unknown {
  if (!isObject(holder) || typeof name !== 'string' || !Object.hasOwn(holder, name)) throw unknownCall();
  return holder[name];
}
