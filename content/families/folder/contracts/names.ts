/**
 * How each language spells a description's names. An author may choose a keyword, or two names that one language spells
 * alike. Such a name gains an underscore, which no name in a description has.
 */
import type { Description } from '#contract/folder/description.ts';
import { findValueType, typeInWords, type ValueType } from '#contract/folder/value-type.ts';
import { spellCodeSpans, type Vocabulary } from '#contract/language/vocabulary.ts';

export type Family = 'javascript' | 'python' | 'go' | 'java' | 'rust';

/** An operation or an output. */
export interface Method {
  /** As kata.json and the frames spell it. */
  key: string;
  name: string;
  doc: string | undefined;
  /** They begin with `request` if it takes a reply. */
  parameters: { name: string; type: ValueType }[];
  reply: ValueType | undefined;
}

interface Spelling {
  method(name: string): string;
  parameter(name: string): string;
  takenByMethods: string[];
  takenByParameters: string[];
  /** The environment's own members, where the language spells them differently. */
  members: Vocabulary;
}

const words = (text: string): string[] => text.trim().split(/\s+/);

const javascriptKeywords = words(`
  arguments await break case catch class const continue debugger default delete do else enum eval export extends false
  finally for function if implements import in instanceof interface let new null package private protected public
  return static super switch this throw true try typeof var void while with yield`);
const pythonKeywords = words(`
  and as assert async await break class continue def del elif else except finally for from global if import in is
  lambda nonlocal not or pass raise return try while with yield`);
const goKeywords = words(`
  break case chan const continue default defer else fallthrough for func go goto if import interface map package range
  return select struct switch type var`);
const javaKeywords = words(`
  abstract assert boolean break byte case catch char class const continue default do double else enum extends false final
  finally float for goto if implements import instanceof int interface long native new null package private protected
  public return short static strictfp super switch synchronized this throw throws transient true try void volatile while
  yield`);
const rustKeywords = words(`
  abstract as async await become box break const continue crate do dyn else enum extern false final fn for gen if impl in
  let loop macro match mod move mut override priv pub ref return self static struct super trait true try type typeof
  unsafe unsized use virtual where while yield`);

const same = (name: string): string => name;
const capitalised = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);
const snakeCase = (name: string): string =>
  name.replaceAll(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, '_').toLowerCase();

const spellings: Record<Family, Spelling> = {
  javascript: { method: same, parameter: same, takenByMethods: [], takenByParameters: javascriptKeywords, members: {} },
  python: {
    method: snakeCase,
    parameter: snakeCase,
    // Within its class, a method would hide the built-in of its name from annotations and decorators.
    takenByMethods: [
      ...pythonKeywords,
      ...words('bool float int list object property str tuple set_timer clear_timer'),
    ],
    takenByParameters: [...pythonKeywords, 'self'],
    members: { setTimer: 'set_timer', clearTimer: 'clear_timer' },
  },
  go: {
    method: capitalised,
    parameter: same,
    takenByMethods: [],
    // The starter's receiver is `n`.
    takenByParameters: [...goKeywords, 'n'],
    members: {
      ...Object.fromEntries(words('peers send reply random receive').map((name) => [name, capitalised(name)])),
      id: 'ID',
      'disk.load': 'Load',
      'disk.save': 'Save',
      setTimer: 'time.AfterFunc',
      clearTimer: 'Timer.Stop',
      now: 'time.Now',
    },
  },
  java: {
    method: same,
    parameter: same,
    takenByMethods: [...javaKeywords, ...words('clone equals finalize getClass hashCode notify notifyAll wait')],
    takenByParameters: javaKeywords,
    members: { 'disk.load': 'load', 'disk.save': 'save' },
  },
  rust: {
    method: snakeCase,
    parameter: snakeCase,
    takenByMethods: [...rustKeywords, 'new', 'clone'],
    takenByParameters: rustKeywords,
    members: { 'disk.load': 'load', 'disk.save': 'save', setTimer: 'set_timer', clearTimer: 'clear_timer' },
  },
};

/** Returns a function that never gives the same name twice. */
function namer(spell: (name: string) => string, taken: readonly string[]): (name: string) => string {
  const used = new Set(taken);
  return (key) => {
    let name = spell(key);
    while (used.has(name)) name += '_';
    used.add(name);
    return name;
  };
}

function methodsOf(calls: Description['operations'], spelling: Spelling, taken: readonly string[]): Method[] {
  const nameMethod = namer(spelling.method, [...spelling.takenByMethods, ...taken]);
  return Object.entries(calls).map(([key, call]) => {
    const nameParameter = namer(spelling.parameter, spelling.takenByParameters);
    const types = { ...(call.reply !== undefined && { request: 'integer' }), ...call.arguments };
    return {
      key,
      name: nameMethod(key),
      doc: call.doc,
      parameters: Object.entries(types).map(([name, type]) => ({
        name: nameParameter(name),
        type: findValueType(type)!,
      })),
      reply: call.reply === undefined ? undefined : findValueType(call.reply),
    };
  });
}

export const operationsOf = ({ operations }: Description, family: Family): Method[] =>
  methodsOf(operations, spellings[family], []);

export const outputsOf = ({ outputs }: Description, family: Family): Method[] =>
  methodsOf(outputs, spellings[family], Object.values(spellings[family].members));

/** For a language in which each group is a member of its own. */
export function groupNamesIn({ groups = {} }: Description, family: Family): { key: string; name: string }[] {
  const nameGroup = namer(spellings[family].method, spellings[family].takenByMethods);
  return Object.keys(groups).map((key) => ({ key, name: nameGroup(key) }));
}

/** The operations and outputs that a language spells differently. */
export function methodNamesIn(description: Description, family: Family): Vocabulary {
  const methods = [...operationsOf(description, family), ...outputsOf(description, family)];
  return Object.fromEntries(methods.filter(({ key, name }) => key !== name).map(({ key, name }) => [key, name]));
}

/** Where a name such as `read`, which is also a word, stands for code. The last three are the judge's own phrases. */
const asCode = ['`%`', '`%(', '.%(', '.%`', '% was called', 'but % needs', 'An argument of %'];

/** Respells the names in the judge's sentences and an author's code spans, and leaves plain words alone. */
export function namesIn(description: Description, family: Family): Vocabulary {
  const { members, method, parameter } = spellings[family];
  const groups = description.groups && { groups: method('groups') };
  const calls = [...Object.values(description.operations), ...Object.values(description.outputs)];
  // An argument called `id` is not the environment's.
  const parameters = Object.fromEntries(
    calls.flatMap((call) => Object.keys(call.arguments).map((key) => [key, parameter(key)])),
  );
  const pairs = Object.entries({ ...members, ...groups, ...parameters, ...methodNamesIn(description, family) });
  return Object.fromEntries(
    pairs
      .filter(([key, name]) => key !== name)
      .flatMap(([key, name]) =>
        (/[A-Z.]/.test(key) ? ['%'] : asCode).map((form) => [form.replace('%', key), form.replace('%', name)]),
      ),
  );
}

const nulls: Record<Family, string> = { javascript: 'null', python: 'None', go: 'nil', java: 'null', rust: 'None' };

/** What a contract respells. */
export const contractVocabulary = (description: Description, family: Family): Vocabulary => ({
  ...namesIn(description, family),
  null: nulls[family],
});

/** An author's `doc` in a language's spelling. `null` loses its backticks, as in the contract's own sentences. */
export const docIn = (description: Description, family: Family, doc: string): string =>
  spellCodeSpans(doc, contractVocabulary(description, family)).replaceAll(`\`${nulls[family]}\``, nulls[family]);

/** What each operation takes as its reply, for the comment on `reply`. */
export const replyTerms = (description: Description, family: Family): string[] =>
  operationsOf(description, family).flatMap(({ name, reply }) =>
    reply ? `${name} takes ${typeInWords(reply).replace(/\bnull$/, nulls[family])}.` : [],
  );

/** Without its hyphens, a slug such as `de-fer` or `con-text` would spell one of these. */
const takenByPackages = [
  ...goKeywords,
  ...words('any bool int string nil init main solution env driver remote wire'),
  ...words('base64 binary bits bytes cmp context errors fmt heap iter json list log maps math rand slices sort'),
  ...words('atomic strconv strings sync time unicode'),
];

/** The contract's package, which a learner imports as `dojo/NAME`. One word alone would clash with too many names. */
export function goPackageOf(slug: string): string {
  const name = slug.replaceAll('-', '');
  return name === slug || takenByPackages.includes(name) ? `${name}kata` : name;
}
