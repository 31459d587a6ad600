/** Reads a YAML file that a teacher may have edited. Each mistake names its file, line and field. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Document, isMap, isNode, isScalar, isSeq, LineCounter, parseDocument, type Scalar, visit } from 'yaml';
import type { z } from 'zod';
import { OperatorError } from '#contract/command/failure.ts';
import { withOr } from '#contract/text/lists.ts';

type Path = readonly PropertyKey[];

/** `offset` counts characters from the file's start. */
interface Mistake {
  offset: number;
  path: Path;
  message: string;
}

type Slip = Omit<Mistake, 'path'>;

/** A mapping's field or a list's item, and the offset at which it begins. */
interface Entry {
  path: Path;
  offset: number;
}

const useBlock = 'If this is text, write >- here, and put the text on the next line, indented.';

/** `file` is relative to `root`. Throws an OperatorError that has a line for each mistake. */
export function readYaml<Value>(root: string, file: string, schema: z.ZodType<Value>): Value {
  if (!existsSync(join(root, file))) throw new OperatorError(`${file} is missing. Copy a neighbour to start it.`);
  // The decoder drops a byte order mark.
  const source = new TextDecoder().decode(readFileSync(join(root, file))).replaceAll(/\r\n?/g, '\n');
  const lineCounter = new LineCounter();
  const document = parseDocument(source, { lineCounter, prettyErrors: false });
  const entries = entriesBelow(document.contents, []);
  const refusal = (mistakes: Mistake[]): OperatorError => {
    const lines = mistakes
      .toSorted((one, other) => one.offset - other.offset)
      .map(({ offset, path, message }) => [`${file}:${lineCounter.linePos(offset).line}`, fieldName(path), message]);
    return new OperatorError(lines.map((parts) => parts.filter(Boolean).join(': ')).join('\n'));
  };

  // Only the first counts, because one slip of syntax makes the parser misread what follows.
  const [slip] = syntaxSlips(source, document);
  if (slip) throw refusal([{ ...slip, path: entries.findLast(({ offset }) => offset <= slip.offset)?.path ?? [] }]);

  const parsed = schema.safeParse(document.toJS(), { error: explain });
  if (parsed.success) return parsed.data;
  throw refusal(
    parsed.error.issues.flatMap((issue) => {
      const paths = issue.code === 'unrecognized_keys' ? issue.keys.map((key) => [...issue.path, key]) : [issue.path];
      return paths.map((path) => ({ offset: nearestOffset(entries, path), path, message: issue.message }));
    }),
  );
}

/** Throws if a file matches `pattern` but is not among `read`, because its author would wait for it in vain. */
export function refuseUnread(root: string, pattern: string, read: readonly string[], advice: string): void {
  const unread = globSync(`${pattern}.{yaml,yml}`, { cwd: root }).find((file) => !read.includes(file));
  if (unread === undefined) return;
  throw new OperatorError(`${unread} is not used. ${unread.endsWith('.yml') ? 'End its name in .yaml.' : advice}`);
}

/** Includes valid YAML that would silently lose a part of a sentence. */
function syntaxSlips(source: string, document: Document): Slip[] {
  const undecoded = source.indexOf('\uFFFD');
  if (undecoded >= 0) return [{ offset: undecoded, message: 'is not UTF-8. Save the file with that encoding.' }];
  const slips = [...document.errors, ...document.warnings].map(({ code, pos: [offset], message }) => ({
    // A colon turns the start of a sentence into a field, so blame the real field, just before it.
    offset: code === 'BLOCK_AS_IMPLICIT_KEY' ? offset - 1 : offset,
    message:
      code === 'DUPLICATE_KEY'
        ? 'appears twice. Remove one.'
        : `is not valid YAML (${message}). Check the indentation. ${useBlock}`,
  }));
  visit(document, {
    Alias: (_, { range }) => void slips.push({ offset: range![0], message: `begins with *. ${useBlock}` }),
    Scalar(_, scalar, ancestors) {
      if (scalar.anchor) slips.push({ offset: scalar.range![0], message: `begins with &. ${useBlock}` });
      const parentOffset = ancestors.findLast(isNode)?.range?.[0] ?? 0;
      slips.push(...lostToComment(source, scalar, parentOffset), ...swallowedEntry(source, scalar));
    },
  });
  return slips.toSorted((one, other) => one.offset - other.offset);
}

/** A comment on a later line was meant as text if it is indented beyond the list or group at `parentOffset`. */
function lostToComment(source: string, { range, type }: Scalar, parentOffset: number): Slip[] {
  const gap = /^\s+(?=#)/.exec(source.slice(range![1]))?.[0];
  if (type !== 'PLAIN' || gap === undefined) return [];
  const offset = range![1] + gap.length;
  const column = (at: number): number => at - source.slice(0, at).lastIndexOf('\n');
  if (gap.includes('\n') && column(offset) <= column(parentOffset)) return [];
  return [{ offset, message: `is cut short by #, which begins a comment. ${useBlock}` }];
}

/** Each matches up to the start of a line's content. A sentence would begin with a capital, unlike a field. */
const beforeField = /\n +(?=- [a-z][\w-]*:\s)|[.?!]”?\n +(?=[a-z][\w-]*:\s)/;
const beforeItem = /\n +(?=-\s)/;

/** An item or field that is indented too far becomes a part of the text above it. A | block may hold a list. */
function swallowedEntry(source: string, { range, type }: Scalar): Slip[] {
  const written = source.slice(range![0], range![1]);
  const found = (type === 'BLOCK_LITERAL' ? null : beforeItem.exec(written)) ?? beforeField.exec(written);
  if (found === null) return [];
  const message =
    'takes in this line, which looks like an item or a field. Indent it less. If it is text, break the line elsewhere.';
  return [{ offset: range![0] + found.index + found[0].length, message }];
}

/** In the order of the file. */
function entriesBelow(node: unknown, parent: Path): Entry[] {
  const entry = (name: PropertyKey, start: unknown, value: unknown): Entry[] => {
    if (!isNode(start) || !start.range) return [];
    const path = [...parent, name];
    return [{ path, offset: start.range[0] }, ...entriesBelow(value, path)];
  };
  if (isSeq(node)) return node.items.flatMap((item, index) => entry(index, item, item));
  if (isMap(node)) return node.items.flatMap(({ key, value }) => (isScalar(key) ? entry(String(key), key, value) : []));
  return [];
}

/** A missing field has no line of its own, so it gets its parent's. */
const nearestOffset = (entries: readonly Entry[], path: Path): number =>
  entries.findLast((entry) => entry.path.every((name, depth) => name === path[depth]))?.offset ?? 0;

/** As in `tempting[2].why`. Items count from 1, as a reader counts them. */
const fieldName = (path: Path): string =>
  path
    .map((name) => (typeof name === 'number' ? `[${name + 1}]` : `.${String(name)}`))
    .join('')
    .replace(/^\./, '');

const kinds: Partial<Record<string, string>> = {
  string: `must be text. ${useBlock}`,
  array: 'must be a list, with a dash before each item.',
  object: 'must be a group of fields, each written as “name: value”.',
  int: 'must be a whole number.',
  number: 'must be a whole number.',
};

/** Replaces zod's words for programmers. A schema's own message takes precedence. */
function explain(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.input === undefined) return 'is missing. Add it.';
  if (issue.input === null || issue.input === '') return 'is empty. Fill it in.';
  switch (issue.code) {
    case 'invalid_type':
      return kinds[issue.expected];
    case 'invalid_value':
      return `${JSON.stringify(issue.input)} is unknown. Use ${withOr(issue.values.map(String))}.`;
    case 'unrecognized_keys':
      return `is an unknown field. Use ${withOr(Object.keys((issue.inst as z.ZodObject).shape))}.`;
    case 'too_small':
      return issue.origin === 'array' ? `has too few items. List at least ${issue.minimum}.` : undefined;
    case 'too_big':
      return issue.origin === 'array' ? `has too many items. List at most ${issue.maximum}.` : undefined;
    default:
      return undefined;
  }
}
