/** A folder kata's api.go and starter.go. The judge compiles this contract with each submission. */
import type { Description } from '#contract/folder/description.ts';
import type { Scalar, ValueType } from '#contract/folder/value-type.ts';
import { spellCodeSpans } from '#contract/language/vocabulary.ts';
import { bulleted, columns, indented, type Lines, signature, spaced, textOf, wrapped } from './layout.ts';
import { contractVocabulary, docIn, goPackageOf, type Method, operationsOf, outputsOf, replyTerms } from './names.ts';
import { countsBytes } from './scenes.ts';
import * as terms from './terms.ts';

const scalars: Record<Scalar, string> = {
  string: 'string',
  integer: 'int',
  number: 'float64',
  boolean: 'bool',
  json: 'any',
  null: 'any',
};

/** Nil stands for null, so a scalar that may be null is a pointer. */
export function goTypeOf({ scalar, isList, orNull }: ValueType): string {
  const name = scalars[scalar];
  return isList ? `[]${name}` : orNull && name !== 'any' ? `*${name}` : name;
}

/** The one type that holds all of a kata's replies. Undefined if it has none. */
export function goReplyOf(description: Description): ValueType | undefined {
  const replies = operationsOf(description, 'go').flatMap(({ reply }) => reply ?? []);
  if (replies.length === 0) return undefined;
  const values = replies.filter(({ scalar }) => scalar !== 'null');
  const orNull = values.length < replies.length || values.some((one) => one.orNull);
  const [first] = values;
  const areAlike = values.every(({ scalar, isList }) => scalar === first?.scalar && isList === first.isList);
  // A nil slice cannot be an empty list for one operation, and null for another.
  if (first && areAlike && !(first.isList && orNull)) return { ...first, orNull };
  return { scalar: 'json', isList: false, orNull: false };
}

export const goConstructorOf = (name: string): string => `func NewNode(env ${name}.Env) ${name}.Node`;

/** The editor shows a tab as four columns. */
const memberWidth = columns - 4;

const comment = (text: string, width: number): string[] => indented('// ', wrapped(text, width - 3));

const member = (doc: string, declaration: Lines): Lines => [comment(doc, memberWidth), declaration];

function declared(head: string, { parameters }: Method, tail: string, width: number): string[] {
  const typed = parameters.map(({ name, type }) => `${name} ${goTypeOf(type)}`);
  return signature(head, typed, tail, width, '\t');
}

const aboutGo = [
  'Messages and saved state are values of your own types, such as structs. Their fields may be unexported, and may hold numbers, strings, slices, maps, pointers and interfaces, but no function, channel or mutex. A message arrives with the type that it was sent with, so use a type switch. A pointer to nil arrives as nil, and a time.Time keeps only its instant and offset, so compare with Equal.',
  'What you hand to a client or the application travels as encoding/json writes it, except that a struct keeps its unexported fields if it has no exported field and no MarshalJSON. An embedded time.Time brings one.',
  'For timers, use package time. Time is virtual, and stands still while your code runs. An event lasts until all your goroutines are blocked, and a Node’s method may not wait for time to pass or for a message. With only time.AfterFunc, you need no mutex. If you start goroutines, the judge varies their order, so guard what they share.',
  'The only other packages are bytes, cmp, container/heap, container/list, container/ring, context, crypto/sha256, encoding/base64, encoding/binary, encoding/hex, encoding/json, errors, fmt, hash/fnv, io, iter, log, maps, math, math/bits, math/rand, math/rand/v2, slices, sort, strconv, strings, sync, sync/atomic, time, unicode and unicode/utf8. To debug, use fmt.Println.',
];

/** As in grader/sandbox/go/runtime/dojo_life.go. */
const roomyNodesMax = 8;

/** What a kata's clocks, budgets and size mean for Go alone. */
function particulars(description: Description): string[] {
  const nodes = terms.largestCluster(description);
  return [
    description.faults.includes('clocks') && 'time.Now, time.Since, sleeps and tickers all follow the node’s clock.',
    countsBytes(description) &&
      'For a budget, a struct is a JSON object with all its fields, even those that are zero. In a message or an interface, a member "type" names your type. A []byte is a list of numbers.',
    nodes > roomyNodesMax &&
      `All of a cluster’s nodes share the judge’s memory. ${nodes} fit if each keeps under 0.75 MiB.`,
  ].filter((text) => text !== false);
}

export function goContract(description: Description): string {
  const vocabulary = contractVocabulary(description, 'go');
  const told = (text: string): string => spellCodeSpans(text, vocabulary);
  const name = goPackageOf(description.slug);
  const operations = operationsOf(description, 'go');
  const answered = operations.filter(({ reply }) => reply);
  const replies = replyTerms(description, 'go');
  const reply = goReplyOf(description);
  const width = columns - 3;
  const paragraphs = [
    `The judge calls NewNode ${terms.starts(description)}. It may already send and set timers. Each node is a process of its own.`,
    ...terms.conditions(description),
    ...aboutGo,
    ...particulars(description),
  ];
  const header = spaced(
    wrapped(`Package ${name} is a kata’s contract: ${told(terms.introduction(description))}`, width),
    indented('  ', bulleted(terms.promises(description).map(told), width - 2)),
    wrapped(`Write one file in package solution that imports "dojo/${name}" and declares`, width),
    `\t${goConstructorOf(name)}`,
    ...paragraphs.map((text) => wrapped(text, width)),
  );
  const node = spaced(
    ...operations.map((operation) => {
      const ids = operation === answered[0] && `A request ${terms.requestIds}`;
      const doc = terms.sentences(
        `${operation.name}:`,
        docIn(description, 'go', operation.doc ?? terms.anyOperation),
        ids,
      );
      return member(doc, declared(operation.name, operation, '', memberWidth));
    }),
    member('Receive gets a copy of what a node passed to [Env.Send].', 'Receive(from int, message any)'),
  );
  const environment = spaced(
    member('ID returns this node’s id.', 'ID() int'),
    member(`Peers returns the ${terms.peers(description)} The slice is yours.`, 'Peers() []int'),
    description.groups && member(`Groups returns ${terms.groups} The map is yours.`, 'Groups() map[string][]int'),
    member(`Send sends a copy. ${terms.fates(description)}`, 'Send(to int, message any)'),
    reply &&
      member(terms.sentences('Reply answers a request.', ...replies), `Reply(request int, value ${goTypeOf(reply)})`),
    ...outputsOf(description, 'go').map((output) =>
      member(
        `${output.name}: ${docIn(description, 'go', output.doc ?? terms.anyOutput)}`,
        declared(output.name, output, '', memberWidth),
      ),
    ),
    terms.hasDisk(description) &&
      spaced(
        member(
          'Load copies the last saved state to where the pointer points, which must have that state’s type. At the first start, or if the state is nil, it changes nothing and returns false.',
          'Load(pointer any) bool',
        ),
        member(
          'Save replaces the saved state with a copy of this one, and is durable once it returns. Other goroutines may run until then.',
          'Save(state any)',
        ),
      ),
    member('Random is uniform in [0, 1), and seeded.', 'Random() float64'),
  );
  return textOf(
    spaced(
      [indented('// ', header).map((line) => line.replace('// \t', '//\t')), `package ${name}`],
      [
        `// A Node gets ${operations.length > 0 ? 'clients’ requests and ' : ''}other nodes’ messages.`,
        'type Node interface {',
        indented('\t', node),
        '}',
      ],
      [
        '// Env is everything a node can access. Any goroutine may call its methods.',
        ['type Env interface {', indented('\t', environment), '}'],
      ],
    ),
  );
}

export function goStarter(description: Description, isBare: boolean): string {
  const name = goPackageOf(description.slug);
  const about = (text: string): Lines => !isBare && comment(text, columns);
  return textOf(
    spaced(
      'package solution',
      `import "dojo/${name}"`,
      isBare ? 'type Node struct{}' : ['type Node struct {', `\tenv ${name}.Env`, '}'],
      [
        about(`NewNode runs ${terms.starts(description)}.`),
        signature('func NewNode', [`env ${name}.Env`], ` ${name}.Node {`, columns, '\t'),
        [`\treturn &Node{${isBare ? '' : 'env: env'}}`, '}'],
      ],
      ...operationsOf(description, 'go').map((operation) => {
        const advice = operation.reply && 'Call n.env.Reply(request, …), now or later.';
        const doc = docIn(description, 'go', operation.doc ?? terms.anyOperation);
        const lines = declared(`func (n *Node) ${operation.name}`, operation, ' {}', columns);
        // gofmt closes a body on a line of its own, unless the whole function has one line.
        const whole = lines.length > 1 ? [...lines.slice(0, -1), ') {', '}'] : lines;
        return [about(terms.sentences(`${operation.name}:`, doc, advice)), whole];
      }),
      [
        about(
          'Receive gets what a node passed to n.env.Send(to, message). Declare a struct for each kind of message, and tell them apart with a type switch.',
        ),
        'func (n *Node) Receive(from int, message any) {}',
      ],
    ),
  );
}
