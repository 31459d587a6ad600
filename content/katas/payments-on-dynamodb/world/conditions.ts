/** DynamoDB's condition expressions: whether one is well-formed, and whether it holds. */
import { isObject, unfit, Unreadable } from '#content/families/payments/world/arguments.ts';
import { described } from '#grader/sim/described.ts';
import type { AttributeValue, Condition, Item } from '../api.d.ts';

const operators: readonly unknown[] = ['=', '<>', '<', '<=', '>', '>='];
/** Far more than any handler needs, and far less than would overflow the judge's stack. */
const depthMax = 100;

/** Null if the value is an `AttributeValue`. JSON has already turned NaN into null. */
export const valueProblem = (what: string, value: unknown): Unreadable | null =>
  typeof value === 'object' || value === undefined ? unfit(what, value, 'a string, a number or a boolean') : null;

const nameProblem = (what: string, name: unknown): Unreadable | null =>
  typeof name === 'string' && name !== '' ? null : unfit(`condition’s ${what}`, name, 'an attribute’s name');

/** Null if the value is a `Condition`. */
export function conditionProblem(value: unknown, depth = 1): Unreadable | null {
  if (!isObject(value)) return unfit('condition', value, 'an object');
  if (depth > depthMax) return new Unreadable(`condition is nested more than ${depthMax} levels deep`);
  const members = Object.keys(value).sort().join(', ');
  const inner = value[members];
  switch (members) {
    case 'attributeExists':
    case 'attributeNotExists':
      return nameProblem(members, inner);
    case 'not':
      return conditionProblem(inner, depth + 1);
    case 'and':
    case 'or':
      if (!Array.isArray(inner) || inner.length === 0)
        return new Unreadable(`condition’s “${members}” needs a list of one or more conditions`);
      return inner.map((one) => conditionProblem(one, depth + 1)).find(Boolean) ?? null;
    // JSON drops a value that is undefined.
    case 'attribute, is':
    case 'attribute, is, value':
      if (!operators.includes(value.is))
        return unfit('condition’s operator', value.is, `one of ${operators.join(' ')}`);
      return nameProblem('attribute', value.attribute) ?? valueProblem('condition’s value', value.value);
    default:
      return new Unreadable(`condition has the members ${described(members)}, which make no Condition`);
  }
}

/** A missing item has no attributes. */
export function holds(condition: Condition, item: Item | undefined): boolean {
  if ('and' in condition) return condition.and.every((one) => holds(one, item));
  if ('or' in condition) return condition.or.some((one) => holds(one, item));
  if ('not' in condition) return !holds(condition.not, item);
  if ('attributeExists' in condition) return attributeOf(item, condition.attributeExists) !== undefined;
  if ('attributeNotExists' in condition) return attributeOf(item, condition.attributeNotExists) === undefined;
  const { attribute, is, value } = condition;
  const found = attributeOf(item, attribute);
  if (is === '=' || is === '<>') return (found === value) === (is === '=');
  if (found === undefined || typeof found !== typeof value || typeof value === 'boolean') return false;
  return is === '<' ? found < value : is === '<=' ? found <= value : is === '>' ? found > value : found >= value;
}

const attributeOf = (item: Item | undefined, name: string): AttributeValue | undefined =>
  item && Object.hasOwn(item, name) ? item[name] : undefined;
