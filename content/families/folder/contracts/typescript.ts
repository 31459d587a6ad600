/** A folder kata's api.d.ts, and its starters in TypeScript and JavaScript. */
import type { Description } from '#contract/folder/description.ts';
import { type Scalar, typeInWords, type ValueType } from '#contract/folder/value-type.ts';
import { bulleted, columns, indented, type Lines, signature, spaced, textOf, visible, wrapped } from './layout.ts';
import { docIn, type Method, operationsOf, outputsOf } from './names.ts';
import * as terms from './terms.ts';

const scalars: Record<Scalar, string> = {
  string: 'string',
  integer: 'number',
  number: 'number',
  boolean: 'boolean',
  json: 'any',
  null: 'null',
};

function unionOf(types: readonly ValueType[]): string {
  const members = new Set(types.map(({ scalar, isList }) => `${scalars[scalar]}${isList ? '[]' : ''}`));
  if (members.delete('null') || types.some(({ orNull }) => orNull)) members.add('null');
  return members.has('any') ? 'any' : [...members].join(' | ');
}

/** An author's text may neither end its comment nor add a tag to it. */
const safe = (text: string): string => visible(text).replaceAll('*/', '*\\/').replaceAll('@', '\\@');

const block = (...lines: Lines[]): string[] => ['/**', ...indented(' * ', lines), ' */'];

/** For a member of a class or an interface. */
function comment(text: string | undefined, tags: string[] = []): string[] {
  const lines = [...wrapped(safe(text ?? ''), columns - 5), ...tags];
  if (lines.length === 0) return [];
  return lines.length === 1 && lines[0]!.length <= columns - 9 ? [`/** ${lines[0]} */`] : block(lines);
}

function declared({ name, parameters }: Pick<Method, 'name' | 'parameters'>, tail: string): string[] {
  const typed = parameters.map((one) => `${one.name}: ${unionOf([one.type])}`);
  return signature(name, typed, `: void${tail}`, columns - 2, '  ');
}

const aboutJson =
  'Values travel as JSON, so an undefined member is left out, and in an array it becomes null. An instance of a class arrives as a plain object with its public fields. To send more, give it a toJSON() that returns those unchanged, and the rest.';

export function typescriptContract(description: Description): string {
  const operations = operationsOf(description, 'javascript');
  const answered = operations.filter(({ reply }) => reply);
  const replies = answered.map(({ name, reply }) => `\`${name}\` takes ${typeInWords(reply!)}.`);
  const replyTypes = ['request: number', `value: ${unionOf(answered.map(({ reply }) => reply!))}`];
  const width = columns - 3;
  const header = spaced(
    wrapped(safe(terms.introduction(description)), width),
    bulleted(terms.promises(description).map(safe), width),
    ...[...terms.conditions(description), aboutJson].map((text) => wrapped(text, width)),
  );
  const environment = [
    'readonly id: number;',
    comment(`The ${terms.peers(description)}`),
    'readonly peers: readonly number[];',
    description.groups && [
      comment(`Holds ${terms.groups}`),
      'readonly groups: {',
      Object.keys(description.groups).map((name) => `  readonly ${name}: readonly number[];`),
      '};',
    ],
    comment(`Any JSON. ${terms.fates(description)}`),
    'send(to: number, message: unknown): void;',
    answered.length > 0 && [
      comment(terms.sentences('Answers a request.', ...replies)),
      signature('reply', replyTypes, ': void;', columns - 2, '  '),
    ],
    outputsOf(description, 'javascript').map((output) => [
      comment(docIn(description, 'javascript', output.doc ?? '')),
      // In an interface, a bare `new` declares a constructor.
      declared({ ...output, name: output.name === 'new' ? "'new'" : output.name }, ';'),
    ]),
    'setTimer(milliseconds: number, callback: () => void): Timer;',
    'clearTimer(timer: Timer): void;',
    comment('Uniform in [0, 1), and seeded.'),
    'random(): number;',
    comment(terms.clock(description)),
    'now(): number;',
    terms.hasDisk(description) && [
      'readonly disk: {',
      '  /** The last saved JSON, or null at the first start. */',
      '  load(): any;',
      '  /** Durable once it returns. */',
      '  save(state: unknown): void;',
      '};',
    ],
  ];
  const node = [
    comment(`Called ${terms.starts(description)}. It may already send and set timers.`),
    'constructor(environment: Environment);',
    operations.map((operation) => [
      comment(
        terms.sentences(
          docIn(description, 'javascript', operation.doc ?? ''),
          operation === answered[0] && `\`request\` ${terms.requestIds}`,
        ),
      ),
      declared(operation, ';'),
    ]),
    'receive(from: number, message: any): void;',
  ];
  return textOf(
    spaced(
      block(header),
      'export type Timer = number;',
      ['export interface Environment {', indented('  ', environment), '}'],
      ['export declare class Node {', indented('  ', node), '}'],
    ),
  );
}

const receive: Method = {
  key: 'receive',
  name: 'receive',
  doc: 'Gets what a node passed to this.environment.send(to, message).',
  parameters: [
    { name: 'from', type: { scalar: 'integer', isList: false, orNull: false } },
    { name: 'message', type: { scalar: 'json', isList: false, orNull: false } },
  ],
  reply: undefined,
};

const adviceOn = (description: Description, { doc = '', reply }: Method): string =>
  terms.sentences(
    docIn(description, 'javascript', doc),
    reply && 'Call this.environment.reply(request, …), now or later.',
  );

const starter = (imports: string, ...members: Lines[]): string =>
  textOf(imports, '', 'export class Node {', indented('  ', spaced(...members)), '}');

export function typescriptStarter(description: Description, isBare: boolean): string {
  const head = 'constructor(environment: Environment) {';
  return starter(
    `import type { Environment } from './${description.slug}';`,
    !isBare && 'private readonly environment: Environment;',
    isBare
      ? `${head}}`
      : [comment(`Runs ${terms.starts(description)}.`), head, '  this.environment = environment;', '}'],
    ...[...operationsOf(description, 'javascript'), receive].map((method) => [
      !isBare && comment(adviceOn(description, method)),
      declared(method, ' {}'),
    ]),
  );
}

export function javascriptStarter(description: Description, isBare: boolean): string {
  return starter(
    `/** @import { Environment } from './${description.slug}' */`,
    [
      comment(isBare ? '' : `Runs ${terms.starts(description)}.`, ['@param {Environment} environment']),
      isBare ? 'constructor(environment) {}' : ['constructor(environment) {', '  this.environment = environment;', '}'],
    ],
    ...[...operationsOf(description, 'javascript'), receive].map((method) => {
      const names = method.parameters.map(({ name }) => name);
      const tags = method.parameters.map(({ name, type }) => `@param {${unionOf([type])}} ${name}`);
      return [
        comment(isBare ? '' : adviceOn(description, method), tags),
        signature(method.name, names, ' {}', columns - 2, '  '),
      ];
    }),
  );
}
