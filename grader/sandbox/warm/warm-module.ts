/**
 * Decides whether a submission may enter a warm isolate, and wraps it for one. Runs in the sandbox process, as it
 * parses hostile code.
 */
import { type AnyNode, type FunctionExpression, parseExpressionAt } from 'acorn';
import { full } from 'acorn-walk';
import { absentHolder } from '../absent-globals.ts';
import { bindingsKey, isPromising } from '../module-wrapper.ts';
import { statelessBindings } from './stateless.ts';
import { withheldErrors, withheldGlobals, withheldMethods } from './withheld.ts';

export interface WarmModule {
  /** An expression like `wrapModule`'s, with the learner's code at the same lines and columns. */
  code: string;
  /** One instance can serve all nodes. */
  shared: boolean;
}

/** The field that `freezable` adds to classes. */
const freezer = '#$frozen$';
const globals = [...withheldGlobals, absentHolder];
const methods: readonly string[] = Object.values(withheldMethods).flat();

/** Takes what `wrapModule` made. Undefined if the submission needs a fresh isolate. */
export function warmModuleOf(wrapped: string): WarmModule | undefined {
  const parsed = isPromising(wrapped) ? undefined : parseWrapper(wrapped);
  if (!parsed || parsed.nodes.some((node) => catches(node) || wouldRetire(node))) return undefined;
  // Between the wrapper's "use strict" and its `return`.
  const bindings = !wrapped.includes(freezer) && statelessBindings(parsed.wrapper.body.body.slice(1, -1), parsed.nodes);
  const module = bindings ? freezable(wrapped, bindings, parsed.nodes) : wrapped;
  // The declaration is never reached, so every use of these names throws, even under `typeof`.
  return { code: `(()=>{return ${module};let ${[...globals, ...withheldErrors].join()}})()`, shared: !!bindings };
}

/**
 * Lists the bindings beside the exports, for the realm to freeze. No reflection reaches a private method, so each class
 * freezes its own in a first field, before any of its code can see them. That field goes at the end of a printed line
 * and moves no column.
 */
function freezable(wrapped: string, bindings: readonly string[], nodes: readonly AnyNode[]): string {
  const insert = (code: string, at: number, text: string): string => code.slice(0, at) + text + code.slice(at);
  let code = insert(wrapped, -'}})'.length, `,${bindingsKey}:[${bindings.join()}]`);
  for (const { start, body } of nodes.filter((node) => node.type === 'ClassBody').sort((a, b) => b.start - a.start)) {
    const hidden = body.flatMap((member) =>
      member.type === 'MethodDefinition' &&
      member.kind === 'method' &&
      !member.static &&
      member.key.type === 'PrivateIdentifier'
        ? `this.#${member.key.name}`
        : [],
    );
    // Not `Object.freeze`: the module may have an `Object` of its own.
    if (hidden.length > 0)
      code = insert(code, start + 1, `${freezer}=[${hidden.join()}].forEach({}.constructor.freeze);`);
  }
  return code;
}

function parseWrapper(wrapped: string): { wrapper: FunctionExpression; nodes: AnyNode[] } | undefined {
  try {
    // A fixed edition: newer syntax, such as `using`, stays out until somebody has checked that it catches nothing.
    const wrapper = parseExpressionAt(wrapped, 0, { ecmaVersion: 2024 });
    if (wrapper.type !== 'FunctionExpression' || wrapper.end !== wrapped.length - 1) return undefined;
    const nodes: AnyNode[] = [];
    full(wrapper, (node) => nodes.push(node));
    return { wrapper, nodes };
  } catch {
    // Nested too deeply, or a pattern that acorn refuses.
    return undefined;
  }
}

/** Syntax that lets a program go on after an error. Isolation depends on this check. */
const catches = (node: AnyNode): boolean =>
  node.type === 'TryStatement' || node.type === 'ImportExpression' || ('async' in node && node.async);

/**
 * Code that will probably use something withheld, or throw a starter's placeholder. Isolation does not depend on this
 * check: it saves the isolate from retiring.
 */
function wouldRetire(node: AnyNode): boolean {
  switch (node.type) {
    case 'Identifier':
      return globals.includes(node.name);
    case 'Literal':
      return typeof node.value === 'string' && node.value.endsWith(' is not written yet');
    case 'MemberExpression':
      return node.property.type === 'Identifier' && methods.includes(node.property.name);
    case 'ClassDeclaration':
    case 'ClassExpression':
      return node.superClass?.type === 'Identifier' && withheldErrors.includes(node.superClass.name);
    default:
      return false;
  }
}
