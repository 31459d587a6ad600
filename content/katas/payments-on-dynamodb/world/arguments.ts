/** Reads the arguments of a call to DynamoDB. It refuses what the service's validation would refuse. */
import { isObject, part, readOptions, unfit, Unreadable } from '#content/families/payments/world/arguments.ts';
import { described } from '#grader/sim/described.ts';
import type { AttributeValue, Condition, Item } from '../api.d.ts';
import { conditionProblem, valueProblem } from './conditions.ts';

interface Changes {
  set: Record<string, AttributeValue>;
  remove: string[];
}

export type Write = { key: string; condition: Condition | undefined } & (
  | { name: 'putItem'; item: Item }
  | { name: 'updateItem'; changes: Changes }
  | { name: 'deleteItem' }
);

export type DynamoCall = Write | { name: 'getItem'; key: string; consistent: boolean };

export function readCall(name: string, [first, second, third]: readonly unknown[]): DynamoCall | Unreadable {
  const badItem = name === 'putItem' && attributesProblem('item', first);
  if (badItem) return badItem;
  const key = name === 'putItem' ? part(first, 'pk') : first;
  if (!isKey(key)) return unfit('pk', key, 'text of 1 to 2,048 bytes');
  const options = readOptions('options', name === 'updateItem' ? third : second, [
    name === 'getItem' ? 'consistentRead' : 'condition',
  ]);
  if (options instanceof Unreadable) return options;
  if (name === 'getItem') {
    const { consistentRead: consistent = false } = options;
    return typeof consistent === 'boolean'
      ? { name, key, consistent }
      : unfit('consistentRead', consistent, 'true or false');
  }
  const condition = options.condition as Condition | undefined;
  const badCondition = condition !== undefined && conditionProblem(condition);
  if (badCondition) return badCondition;
  if (name === 'putItem') return { name, key, condition, item: first as Item };
  if (name === 'deleteItem') return { name, key, condition };
  const changes = readChanges(second);
  return changes instanceof Unreadable ? changes : { name: 'updateItem', key, condition, changes };
}

const keyBytesMax = 2_048;

/** A character takes at most three bytes, so most keys need no count. Percent-encoding counts the others. */
const isKey = (key: unknown): key is string =>
  typeof key === 'string' &&
  key !== '' &&
  (3 * key.length <= keyBytesMax || unescape(encodeURIComponent(key.toWellFormed())).length <= keyBytesMax);

function attributesProblem(what: string, attributes: unknown): Unreadable | null {
  if (!isObject(attributes)) return unfit(what, attributes, 'an object');
  const odd = Object.keys(attributes).find((name) => typeof attributes[name] === 'object');
  return odd === undefined ? null : valueProblem(`attribute ${described(odd)}`, attributes[odd]);
}

function readChanges(value: unknown): Changes | Unreadable {
  const changes = isObject(value)
    ? readOptions('changes', value, ['set', 'remove'])
    : unfit('changes', value, 'an object');
  if (changes instanceof Unreadable) return changes;
  const { set = {}, remove = [] } = changes as Partial<Changes>;
  const problem = attributesProblem('set', set);
  if (problem) return problem;
  if (!Array.isArray(remove) || remove.some((name) => typeof name !== 'string'))
    return unfit('remove', remove, 'a list of names');
  if (Object.hasOwn(set, 'pk') || remove.includes('pk'))
    return new Unreadable('changes touch pk, which is the item’s key');
  const both = remove.find((name) => Object.hasOwn(set, name));
  return both === undefined ? { set, remove } : new Unreadable(`changes both set and remove ${described(both)}`);
}
