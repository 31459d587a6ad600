import type { OwnField } from '#contract/judge/judge-session.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';

const brackets = { list: '[]', set: '{}', map: '{}', object: '()' };

/** A value on one line, so that a test can state many. */
function written(value: OwnValue): string {
  if (typeof value === 'string') return value;
  if ('unreadable' in value) return `!${value.unreadable}`;
  const parts = value.entries.map(([key, part]) => (key === '' ? written(part) : `${key}: ${written(part)}`));
  const [open, close] = brackets[value.kind];
  return `${value.name ?? ''}${open}${[...parts, ...(value.more ? [`+${value.more}`] : [])].join(', ')}${close}`;
}

export const writtenFields = (fields: OwnField[] | undefined): Record<string, string> | undefined =>
  fields && Object.fromEntries(fields.map(([name, value]) => [name, written(value)]));
