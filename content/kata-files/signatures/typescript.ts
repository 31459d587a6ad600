/** Derives the signatures in TypeScript and JavaScript from api.d.ts. */
import { columns, indented, type Lines, signature, spaced, textOf } from '../../families/folder/contracts/layout.ts';
import { type Declared, usedIn } from './declared.ts';

interface Typed {
  name: string;
  type: string;
}

/** A function, a method or a constructor, whose `result` is empty. */
interface Callable {
  name: string;
  parameters: Typed[];
  result: string;
}

/** How one of the two languages declares things. `prefix` holds the keywords before the name. */
interface Dialect {
  variable(prefix: string, variable: Typed): Lines;
  /** A field that the constructor copies from the environment. */
  copiedField(field: Typed): Lines;
  head(prefix: string, callable: Callable): string[];
  imports(names: string[], from: string): Lines;
}

const initialValue = (type: string): string => {
  if (type.endsWith('[]')) return '[]';
  if (type.endsWith(' | null')) return 'null';
  return { number: '0', string: '``' }[type] ?? type.split(' | ')[0]!;
};

const isInferred = (type: string): boolean => type === 'number' || type === 'string';
const returnsNothing = (result: string): boolean => ['', 'void', 'Promise<void>'].includes(result);

const typescript: Dialect = {
  variable: (prefix, { name, type }) =>
    `${prefix}${name}${isInferred(type) ? '' : `: ${type}`} = ${initialValue(type)};`,
  copiedField: ({ name, type }) => `readonly ${name}: ${type};`,
  head(prefix, { name, parameters, result }) {
    const typed = parameters.map((one) => `${one.name}: ${one.type}`);
    return signature(prefix + name, typed, `${result && `: ${result}`} {`, columns, '  ');
  },
  imports(names, from) {
    const line = `import type { ${names.join(', ')} } from '${from}';`;
    if (line.length <= columns) return line;
    return ['import type {', names.map((name) => `  ${name},`), `} from '${from}';`];
  },
};

const javascript: Dialect = {
  variable: (prefix, { name, type }) => [
    !isInferred(type) && `/** @type {${type}} */`,
    `${prefix}${name} = ${initialValue(type)};`,
  ],
  copiedField: () => [],
  head(prefix, { name, parameters, result }) {
    const tags = parameters.map((one) => `@param {${one.type}} ${one.name}`);
    if (!returnsNothing(result)) tags.push(`@returns {${result}}`);
    const comment = tags.length > 1 ? ['/**', ...indented(' * ', tags), ' */'] : tags.map((tag) => `/** ${tag} */`);
    return [...comment, `${prefix}${name}(${parameters.map((one) => one.name).join(', ')}) {`];
  },
  imports(names, from) {
    const line = `/** @import { ${names.join(', ')} } from '${from}' */`;
    if (line.length <= columns) return line;
    const half = Math.ceil(names.length / 2);
    return [names.slice(0, half), names.slice(half)].map((some) => this.imports(some, from));
  },
};

export const typescriptSignatures = (declared: Declared): string => signaturesIn(typescript, declared);
export const javascriptSignatures = (declared: Declared): string => signaturesIn(javascript, declared);

function signaturesIn(dialect: Dialect, { slug, contract, starter, isAsked }: Declared): string {
  // If the contract allows either result, the starter decides.
  const declared = contract.replace(/(\w+\(\)): void \| Promise<void>/g, (_, call: string) =>
    starter.includes(`async ${call}`) ? `${call}: Promise<void>` : `${call}: void`,
  );
  const declarations = [...declared.matchAll(/^export declare (class|function|const) (\w+)([^]*?)^(?=\n|(?![^]))/gm)];
  const code = spaced(
    ...declarations
      .filter(([, , name]) => isAsked(name!))
      .map(([, kind, name, rest]) => {
        if (kind === 'class') return writeClass(dialect, name!, rest!);
        if (kind === 'const') return dialect.variable('export const ', parseTyped(name! + rest!)[0]!);
        return writeCallable(dialect, parseCallables(name! + rest!)[0]!, true, []);
      }),
  );
  const types = contract.match(/(?<=^export (?:interface|type) )\w+/gm) ?? [];
  return textOf(spaced(dialect.imports(usedIn(code.join('\n'), types), `./${slug}`), code));
}

const parseTyped = (text: string): Typed[] =>
  Array.from(text.matchAll(/(\w+): ([^,;]+)/g), ([, name, type]) => ({ name: name!, type: type! }));

const parseCallables = (text: string): Callable[] =>
  Array.from(text.matchAll(/(\w+)\(([^)]*)\)(?:: (.+))?;/g), ([, name, parameters, result = '']) => ({
    name: name!,
    parameters: parseTyped(parameters!),
    result,
  }));

function writeClass(dialect: Dialect, name: string, members: string): Lines {
  const fieldsIn = (pattern: RegExp): Typed[] => (members.match(pattern) ?? []).flatMap(parseTyped);
  const copied = fieldsIn(/^ {2}readonly .*/gm);
  const fields = [
    copied.map((field) => dialect.copiedField(field)),
    fieldsIn(/^ {2}\w+: .*/gm).map((field) => dialect.variable('', field)),
  ];
  const copies = copied.map((field) => `this.${field.name} = environment.${field.name};`);
  const methods = parseCallables(members).map((method) =>
    writeCallable(dialect, method, false, method.name === 'constructor' ? copies : []),
  );
  return [`export class ${name} {`, indented('  ', spaced(fields, ...methods)), '}'];
}

function writeCallable(dialect: Dialect, callable: Callable, isExported: boolean, statements: string[]): Lines {
  const { result } = callable;
  const async = result.startsWith('Promise') ? 'async ' : '';
  const head = dialect.head(isExported ? `export ${async}function ` : async, callable);
  const ending = result === 'Promise<Response>' ? 'return { status: 503, body: null };' : 'throw new Error();';
  const body = returnsNothing(result) ? statements : [ending];
  return body.length > 0 ? [head, indented('  ', body), '}'] : [head.slice(0, -1), `${head.at(-1)}}`];
}
