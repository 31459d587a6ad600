/**
 * Proves that a module can keep no state once its top-level values are frozen, so that one instance can serve all
 * nodes. Evaluating it must run none of its code, no binding may be assigned, and the bindings must lead to every
 * object that two nodes could reach, except private methods.
 *
 * The rules ignore scopes and refuse when in doubt. A refused module gets one instance per node, which only costs time.
 */
import type { AnyNode, Statement } from 'acorn';
import { isInert, isNumber } from './inert.ts';

/**
 * Functions, classes and literals. A module with more could run out of time when evaluated per node, and sharing must
 * not hide that.
 */
const objectsMax = 300;
const makesObject = /(Function|Class|Object|Array)(Declaration|Expression)$/;

/** The names to freeze, or undefined if the module may keep state. `nodes` lists every node in the statements. */
export function statelessBindings(statements: readonly Statement[], nodes: readonly AnyNode[]): string[] | undefined {
  const names = inertBindings(statements);
  if (!names || nodes.filter(({ type }) => makesObject.test(type)).length > objectsMax) return undefined;
  const written = nodes.flatMap(writtenBy);
  const keepsState =
    written.some((target) => names.has(rootOf(target))) ||
    // In a top-level arrow function this is the wrapper's own: one mutable object.
    nodes.some((node) => node.type === 'Identifier' && node.name === 'arguments');
  return keepsState || overridesMethod(written, nodes) ? undefined : [...names];
}

/** The top-level names, if the module does nothing but bind each of them once to an inert value. */
function inertBindings(statements: readonly Statement[]): Set<string> | undefined {
  const values = new Map<string, AnyNode>();
  for (const node of statements.flatMap<AnyNode>((one) =>
    one.type === 'VariableDeclaration' ? one.declarations : one,
  )) {
    if (node.type === 'EmptyStatement' || (node.type === 'ExpressionStatement' && node.directive)) continue;
    const value = node.type === 'VariableDeclarator' ? node.init : node;
    if (!value || !('id' in node) || node.id?.type !== 'Identifier' || values.has(node.id.name)) return undefined;
    values.set(node.id.name, value);
  }
  const top = { names: new Set(values.keys()), numbers: new Set<string>() };
  for (const [name, value] of values) {
    if (!isInert(value, top)) return undefined;
    if (isNumber(value, top)) top.numbers.add(name);
  }
  return top.names;
}

/** The variables and properties that a node visibly changes. Any other write to a frozen object throws. */
function writtenBy(node: AnyNode): AnyNode[] {
  switch (node.type) {
    case 'AssignmentExpression':
    case 'ForInStatement':
    case 'ForOfStatement':
      return targetsIn(node.left);
    case 'UpdateExpression':
      return [node.argument];
    case 'MemberExpression':
      return /^(push|pop|shift|unshift|splice|sort|reverse|fill)$/.test(nameOf(node.property)) ? [node.object] : [];
    default:
      return [];
  }
}

function targetsIn(pattern: AnyNode): AnyNode[] {
  switch (pattern.type) {
    case 'ObjectPattern':
      return pattern.properties.flatMap(targetsIn);
    case 'ArrayPattern':
      return pattern.elements.flatMap((element) => (element ? targetsIn(element) : []));
    case 'Property':
      return targetsIn(pattern.value);
    case 'AssignmentPattern':
      return targetsIn(pattern.left);
    case 'RestElement':
      return targetsIn(pattern.argument);
    default:
      return [pattern];
  }
}

/** `this.tick = this.tick.bind(this)` keeps no state, but throws once the prototype is frozen. */
function overridesMethod(written: readonly AnyNode[], nodes: readonly AnyNode[]): boolean {
  const methods = methodsIn(nodes);
  return written.some(
    (target) =>
      target.type === 'MemberExpression' &&
      target.object.type === 'ThisExpression' &&
      methods.has(nameOf(target.property)),
  );
}

const methodsIn = (nodes: readonly AnyNode[]): Set<string> =>
  new Set(
    nodes.flatMap((node) =>
      node.type === 'MethodDefinition' && node.kind === 'method' && node.key.type === 'Identifier'
        ? nameOf(node.key)
        : [],
    ),
  );

/** `a` for `a.b[c]`. */
const rootOf = (node: AnyNode): string => (node.type === 'MemberExpression' ? rootOf(node.object) : nameOf(node));

const nameOf = (node: AnyNode): string => (node.type === 'Identifier' ? node.name : '');
