/** Parses a JSON file that a person wrote, and explains each mistake in a sentence. */
import type { z } from 'zod';
import { counted, grouped } from '#contract/text/counted.ts';
import { characterName, readJson } from './json-syntax.ts';
import { FolderError } from './layout.ts';

const problemsMax = 10;

/** Throws a `FolderError`, which names `file` and a line or a field. */
export function parseJson<Schema extends z.ZodType>(file: string, text: string, schema: Schema): z.output<Schema> {
  const result = schema.safeParse(readJson(file, text), { error: demandOf });
  if (result.success) return result.data;
  const sentences = result.error.issues.slice(0, problemsMax).map((issue) => {
    const field = issue.path.map(String).join('.') || 'the file';
    return issue.code === 'invalid_key'
      ? `${file}: the name ${field} ${issue.issues[0]!.message}.`
      : `${file}: ${field} ${issue.message}.`;
  });
  throw new FolderError(...sentences);
}

const kinds: Record<string, string> = {
  string: 'text in double quotes',
  number: 'a number',
  int: 'a whole number',
  array: 'a list in [ ]',
  tuple: 'a list in [ ]',
  object: 'an object in { }',
  record: 'an object in { }',
};

/** The words that follow a field's name, unless the schema has its own. */
function demandOf(issue: z.core.$ZodRawIssue): string | undefined {
  switch (issue.code) {
    case 'invalid_type': {
      const kind = kinds[issue.expected] ?? issue.expected;
      return issue.input === undefined ? `is missing. Add it, as ${kind}` : `must be ${kind}`;
    }
    case 'too_small':
      if (issue.origin === 'string' && issue.minimum === 1) return 'must not be empty';
      return bound('at least', Number(issue.minimum), issue.origin);
    case 'too_big':
      return bound('at most', Number(issue.maximum), issue.origin);
    case 'invalid_value':
      return `must be one of ${issue.values.map((value) => JSON.stringify(value)).join(', ')}`;
    case 'unrecognized_keys': {
      const known = Object.keys((issue.inst as z.ZodObject).shape).filter((key) => key !== '$schema');
      const hidden = /(?! )[\p{Z}\p{C}]/u.exec(issue.keys[0]!)?.[0];
      const note = hidden === undefined ? '' : `, with ${characterName(hidden)} in it`;
      return `has the unknown field ${JSON.stringify(issue.keys[0])}${note}. Use only ${known.join(', ')}`;
    }
    default:
      return undefined;
  }
}

function bound(side: string, limit: number, origin: string): string {
  if (origin === 'string') return `must have ${side} ${counted(limit, 'character')}`;
  return origin === 'array' ? `must have ${side} ${counted(limit, 'item')}` : `must be ${side} ${grouped(limit)}`;
}
