/** A folder kata's contract and starter in Java, and what ties them to the driver in ../java. */
import type { Description } from '#contract/folder/description.ts';
import type { Scalar, ValueType } from '#contract/folder/value-type.ts';
import { localTraits } from '#contract/language/local-languages.ts';
import { bulleted, indented, type Lines, spaced, textOf, visible, wrapped } from './layout.ts';
import { docIn, groupNamesIn, type Method, operationsOf, outputsOf, replyTerms } from './names.ts';
import { countsBytes } from './scenes.ts';
import * as terms from './terms.ts';

const columns = 100;

const primitives: Partial<Record<Scalar, string>> = { integer: 'long', number: 'double', boolean: 'boolean' };
const classes: Record<Scalar, string> = {
  string: 'String',
  integer: 'Long',
  number: 'Double',
  boolean: 'Boolean',
  json: 'Object',
  null: 'Void',
};

const javaType = ({ scalar, isList, orNull }: ValueType): string =>
  isList ? `List<${classes[scalar]}>` : ((orNull ? undefined : primitives[scalar]) ?? classes[scalar]);

/** One for each overload of `reply`. With two classes among them, `null` would be ambiguous. */
function replyTypes(description: Description): string[] {
  const all = new Set(operationsOf(description, 'java').flatMap(({ reply }) => (reply ? javaType(reply) : [])));
  const nullable = [...all].filter((type) => /^[A-Z]/.test(type) && type !== 'Void');
  if (nullable.length > 1 || all.has('Object')) return ['Object'];
  return [...all].filter((type) => type !== 'Void' || nullable.length === 0);
}

/** The compiler reads `\u` even in a comment, so an author's backslash could end it as `*` and a slash would. */
const safe = (text: string): string =>
  visible(text)
    .replaceAll(/[\\<>&@]|(?<=\*)\//g, (sign) => `&#${sign.charCodeAt(0)};`)
    .replaceAll(/`([\w .,()[\]]+)`/g, '{@code $1}');

const block = (lines: Lines): string[] => ['/**', ...indented(' * ', lines), ' */'];

/** For a member of a class or an interface. */
function member(doc: string, ...declaration: Lines[]): Lines {
  const lines = wrapped(safe(doc), columns - 5);
  return [lines.length === 1 && lines[0]!.length <= columns - 9 ? `/** ${lines[0]} */` : block(lines), declaration];
}

const method = (doc: string, head: string, statement: string): Lines =>
  member(doc, `public ${head} {`, `  ${statement};`, '}');

const declared = ({ name, parameters }: Method): string =>
  `void ${name}(${parameters.map((one) => `${javaType(one.type)} ${one.name}`).join(', ')})`;

const operationDoc = (description: Description, { doc }: Method): string =>
  docIn(description, 'java', doc ?? terms.anyOperation);

const usesList = (methods: readonly Method[]): boolean =>
  methods.some(({ parameters }) => parameters.some(({ type }) => type.isList));

const aboutJava = (description: Description): string[] => [
  'Messages and saved state are records and enums of your own. A record may hold numbers, strings, arrays, lists, sets, maps, optionals, enums and other records. A message arrives as a copy, with the type that it was sent with.',
  ...(JSON.stringify([description.operations, description.outputs]).includes('"json')
    ? [
        'Where the task says JSON, use Map, List, String, Long, Double, Boolean or null. You may also hand over a record.',
      ]
    : []),
  `All nodes run in one process, and the judge replays each alone. So keep no state in static fields, start no threads, and take time and random numbers from Env. ${localTraits.java.aboutOrder}`,
  ...(countsBytes(description)
    ? ['For a budget, a record is a JSON object. In a message or an interface, a member "type" names your type.']
    : []),
  'To debug, use System.out.println. A counterexample shows what its events printed.',
];

function kataFile(description: Description): string {
  const operations = operationsOf(description, 'java');
  const answered = operations.find(({ reply }) => reply);
  const width = columns - 3;
  const told = (text: string): string => safe(docIn(description, 'java', text));
  const paragraphs = [
    `Write a class Node that implements this, with a constructor that takes an Env. The judge calls that ${terms.starts(description)}. It may already send and set timers.`,
    ...terms.conditions(description),
    ...aboutJava(description),
  ];
  const header = spaced(
    wrapped(told(terms.introduction(description)), width),
    ['<ul>', terms.promises(description).map((text) => wrapped(`<li>${told(text)}`, width)), '</ul>'],
    ...paragraphs.map((text) => wrapped(`<p>${safe(text)}`, width)),
    '@param <M> the type of your messages',
  );
  const methods = spaced(
    ...operations.map((operation) => {
      const ids = operation === answered && `A request ${terms.requestIds}`;
      return member(terms.sentences(operationDoc(description, operation), ids), `${declared(operation)};`);
    }),
    member('Gets a copy of what a node passed to `Env.send`.', 'void receive(long from, M message);'),
  );
  return textOf(
    spaced('package dojo;', usesList(operations) && 'import java.util.List;', [
      block(header),
      ['public interface Kata<M> {', indented('  ', methods), '}'],
    ]),
  );
}

function envFile(description: Description): string {
  const groups = groupNamesIn(description, 'java');
  const replies = terms.sentences('Answers a request.', ...replyTerms(description, 'java'));
  // As an array, a lone null would stand for no arguments.
  const tell = (key: string, names: string[]): string =>
    `this.life.tell(${[`"${key}"`, ...(names.length === 1 ? [`(Object) ${names[0]}`] : names)].join(', ')})`;
  const members = spaced(
    'private final Life life;',
    ['Env(Life life) {', '  this.life = life;', '}'],
    method('Returns this node’s id.', 'long id()', 'return life.id()'),
    method(`Returns the ${terms.peers(description)} The list is yours.`, 'List<Long> peers()', 'return life.peers()'),
    description.groups &&
      spaced(
        member(
          'Each group’s ids.',
          `public record Groups(${groups.map(({ name }) => `List<Long> ${name}`).join(', ')}) {}`,
        ),
        method(
          `Returns ${terms.groups}`,
          'Groups groups()',
          `return new Groups(${groups.map(({ key }) => `life.group("${key}")`).join(', ')})`,
        ),
      ),
    method(`Sends a copy. ${terms.fates(description)}`, 'void send(long to, M message)', 'life.send(to, message)'),
    ...replyTypes(description).map((type) =>
      method(replies, `void reply(long request, ${type} value)`, 'life.tell("reply", request, value)'),
    ),
    ...outputsOf(description, 'java').map((output) => {
      const names = output.parameters.map(({ name }) => name);
      return method(
        docIn(description, 'java', output.doc ?? terms.anyOutput),
        declared(output),
        tell(output.key, names),
      );
    }),
    terms.hasDisk(description) &&
      spaced(
        method(
          'Returns a copy of the last saved state, which must have this type. It is empty at the first start.',
          '<T> Optional<T> load(Class<T> type)',
          'return life.load(type)',
        ),
        method(
          'Replaces the saved state with a copy of this one, and is durable once it returns.',
          'void save(Object state)',
          'life.save(state)',
        ),
      ),
    method(
      'Runs the callback once, after this much virtual time.',
      'Timer setTimer(double milliseconds, Runnable callback)',
      'return life.setTimer(milliseconds, callback)',
    ),
    method(
      'Cancels the timer, unless it is null or has fired.',
      'void clearTimer(Timer timer)',
      'life.clearTimer(timer)',
    ),
    method('Uniform in [0, 1), and seeded.', 'double random()', 'return life.random()'),
    method(terms.clock(description), 'double now()', 'return life.now()'),
  );
  return textOf(
    spaced(
      'package dojo;',
      ['import java.util.List;', terms.hasDisk(description) && 'import java.util.Optional;'],
      [
        block(['Everything that a node can access.', '', '@param <M> the type of your messages']),
        ['public final class Env<M> {', indented('  ', members), '}'],
      ],
    ),
  );
}

function bindingFile(description: Description): string {
  const cases = operationsOf(description, 'java').map(({ key, name, parameters }) => {
    const given = parameters.map(
      ({ type }, at) => `Life.${type.isList ? 'many' : 'one'}(given.get(${at}), ${classes[type.scalar]}.class)`,
    );
    return `case "${key}" -> node.${name}(${given.join(', ')});`;
  });
  const members = spaced(`static final String SLUG = "${description.slug}";`, 'private Binding() {}', [
    'static void invoke(Kata<?> node, String name, List<?> given) {',
    indented('  ', 'switch (name) {', indented('  ', cases, 'default -> throw new IllegalStateException(name);'), '}'),
    '}',
  ]);
  return textOf(
    spaced('package dojo;', 'import java.util.List;', [
      '/** Tells the driver about this kata. */',
      ['final class Binding {', indented('  ', members), '}'],
    ]),
  );
}

function starter(description: Description): string {
  const methods = operationsOf(description, 'java').map((operation) => {
    const advice = operation.reply && 'Use env.reply(request, …).';
    const doc = terms.sentences(operationDoc(description, operation), advice);
    return member(doc, '@Override', `public ${declared(operation)} {}`);
  });
  const members = spaced(
    member(
      'Add a record for each kind of message. Tell them apart with instanceof, or in Java 21 with switch.',
      'sealed interface Message {}',
    ),
    'record Example(long count, String text) implements Message {}',
    'private final Env<Message> env;',
    method(`Runs ${terms.starts(description)}.`, 'Node(Env<Message> env)', 'this.env = env'),
    ...methods,
    member(
      'Gets what a node passed to env.send(to, message).',
      '@Override',
      'public void receive(long from, Message message) {}',
    ),
  );
  const notes = [
    'dojo/Kata.java and dojo/Env.java are the contract.',
    'Keep all state in this object, and none in static fields.',
    localTraits.java.aboutOrder,
  ];
  return textOf(
    spaced(
      ['dojo.Env', 'dojo.Kata', 'dojo.Timer', 'java.util.*'].map((name) => `import ${name};`),
      [
        indented('// ', bulleted(notes, columns - 3)),
        ['public class Node implements Kata<Node.Message> {', indented('  ', members), '}'],
      ],
    ),
  );
}

/** Texts by their paths within a working folder. */
export const javaFiles = (description: Description): Record<string, string> => ({
  [localTraits.java.solution]: starter(description),
  'dojo/Kata.java': kataFile(description),
  'dojo/Env.java': envFile(description),
  'dojo/Binding.java': bindingFile(description),
});
