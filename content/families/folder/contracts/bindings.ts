/**
 * Tells the drivers that all folder katas share about one kata's methods. Only names and types get here, which the
 * description's schema has checked.
 */
import type { Description } from '#contract/folder/description.ts';
import type { ValueType } from '#contract/folder/value-type.ts';
import { goReplyOf, goTypeOf } from './go.ts';
import { indented, textOf } from './layout.ts';
import { type Method, operationsOf, outputsOf } from './names.ts';
import { hasDisk, hasReplies } from './terms.ts';

/** For `bind` in ../python/driver.py. */
export function pythonBindingOf(description: Description): string {
  const rowOf = ({ key, name, parameters }: Method) => [key, name, parameters.map((one) => one.name)];
  const reply = hasReplies(description) ? [['reply', 'reply', ['request', 'value']]] : [];
  return JSON.stringify({
    operations: operationsOf(description, 'python').map(rowOf),
    calls: [...reply, ...outputsOf(description, 'python').map(rowOf)],
    hasDisk: hasDisk(description),
    hasGroups: description.groups !== undefined,
  });
}

const typesOf = ({ parameters }: Method): ValueType[] => parameters.map(({ type }) => type);

/** Parameters go by their places, so that none can hide a package or a type. */
const declared = (types: readonly ValueType[]): string[] => types.map((type, at) => `a${at} ${goTypeOf(type)}`);

function goCall(key: string, name: string, types: readonly ValueType[]): string {
  const given = types.map(({ scalar, isList, orNull }, at) =>
    (isList ? !orNull : scalar === 'json') ? `driver.ListIfNil(a${at})` : `a${at}`,
  );
  return `func (env) ${name}(${declared(types).join(', ')}) { driver.Tell(${[`"${key}"`, ...given].join(', ')}) }`;
}

function goOperation(operation: Method): string[] {
  const names = operation.parameters.map((_, at) => `a${at}`);
  return [
    `driver.Operation("${operation.key}", func(given driver.Arguments) {`,
    ...declared(typesOf(operation)).map((variable) => `\tvar ${variable}`),
    `\tgiven.Into(${names.map((name) => `&${name}`).join(', ')})`,
    `\tnode.${operation.name}(${names.join(', ')})`,
    '})',
  ];
}

/** Declarations for the main package, which imports the kata's `contract` and ../go as `driver`. */
export function goBindingOf(description: Description): string {
  const reply = goReplyOf(description);
  return textOf(
    // An embedded field of the name `Env` could clash with an output.
    'type common = driver.Env',
    'type env struct{ *common }',
    reply && goCall('reply', 'Reply', [{ scalar: 'integer', isList: false, orNull: false }, reply]),
    outputsOf(description, 'go').map((output) => goCall(output.key, output.name, typesOf(output))),
    'func NewNode[N contract.Node](create func(contract.Env) N) {',
    indented(
      '\t',
      'var node contract.Node',
      'driver.Serve(func(given *common) driver.Receiver { node = create(env{given}); return node })',
      operationsOf(description, 'go').map(goOperation),
    ),
    '}',
  );
}
