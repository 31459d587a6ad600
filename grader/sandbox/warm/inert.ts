/// <reference lib="esnext.collection" />
/**
 * Top-level expressions that run none of the submission's code, and make only objects whose whole state can be frozen.
 */
import type { AnyNode, Class, ClassBody } from 'acorn';

export interface TopLevel {
  /** Every name that the module binds at its top. */
  names: ReadonlySet<string>;
  /** Those known so far to hold a number. Operators call no `valueOf` on these. */
  numbers: ReadonlySet<string>;
}

/**
 * Only numbers may be computed. Strings and big integers can grow without bound, and sharing must not hide what that
 * costs per node.
 */
export function isNumber(node: AnyNode, top: TopLevel): boolean {
  switch (node.type) {
    case 'Literal':
      return typeof node.value === 'number';
    case 'UnaryExpression':
      return node.operator !== 'typeof' && isNumber(node.argument, top);
    case 'BinaryExpression':
      return isNumber(node.left, top) && isNumber(node.right, top);
    case 'Identifier':
      return top.names.has(node.name) ? top.numbers.has(node.name) : /^(NaN|Infinity)$/.test(node.name);
    default:
      return /^(Number|Math)\.[A-Z][A-Z\d_]*$/.test(builtInName(node, top));
  }
}

const isPrimitive = (node: AnyNode, top: TopLevel): boolean =>
  node.type === 'Literal'
    ? node.regex === undefined
    : isNumber(node, top) || builtInName(node, top) === 'Symbol.iterator';

export function isInert(node: AnyNode, top: TopLevel): boolean {
  switch (node.type) {
    case 'Identifier':
      return top.names.has(node.name) || isPrimitive(node, top);
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return true;
    case 'ClassDeclaration':
    case 'ClassExpression':
      return isInertClass(node, top);
    case 'ArrayExpression':
      return node.elements.every((element) => element !== null && isInert(element, top));
    case 'ObjectExpression':
      return node.properties.every((property) => isInert(property, top));
    case 'Property':
      return (!node.computed || isPrimitive(node.key, top)) && isInert(node.value, top);
    case 'CallExpression':
      return builtInName(node.callee, top) === 'Object.freeze' && node.arguments.every((part) => isInert(part, top));
    default:
      return isPrimitive(node, top);
  }
}

function isInertClass({ id, superClass, body }: Class, outer: TopLevel): boolean {
  // Inside, the class's own name hides a constant or a built-in of that name.
  const own = new Set(id ? [id.name] : []);
  const top = { names: own.union(outer.names), numbers: outer.numbers.difference(own) };
  if (superClass && superClass.type !== 'Identifier') return false;
  return body.body.every((member) => isInertMember(member, !!superClass, top));
}

function isInertMember(member: ClassBody['body'][number], derived: boolean, top: TopLevel): boolean {
  if (member.type === 'StaticBlock' || (member.computed && !isPrimitive(member.key, top))) return false;
  if (member.key.type === 'PrivateIdentifier') {
    // Freezing does not stop private fields, and a base constructor can return any object to have them put on it.
    if (derived || member.static) return false;
    // A generator's `prototype` is reachable from what it returns, and not from the class.
    if (member.type === 'MethodDefinition' && member.value.generator) return false;
  }
  return member.type === 'MethodDefinition' || !member.static || !member.value || isInert(member.value, top);
}

/** `Math.PI` for that expression, unless the module has a `Math` of its own; '' for anything else. */
function builtInName(node: AnyNode, top: TopLevel): string {
  if (node.type !== 'MemberExpression' || node.computed) return '';
  const { object, property } = node;
  if (object.type !== 'Identifier' || property.type !== 'Identifier' || top.names.has(object.name)) return '';
  return `${object.name}.${property.name}`;
}
