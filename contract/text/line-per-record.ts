/** The layout of committed recordings and generated JSON: one line per record, so that a diff shows which changed. */

const isComposite = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** A list's items are records, unless they are all numbers. */
function holdsRecords(value: unknown): value is object {
  if (Array.isArray(value)) return value.some((item) => typeof item !== 'number');
  return isComposite(value) && Object.values(value).some(holdsRecords);
}

function unfolded(value: object, indent: string): string {
  const inner = `${indent}  `;
  const block = (lines: string[]): string => `${lines.map((line) => `\n${inner}${line}`).join(',')}\n${indent}`;
  if (Array.isArray(value)) return `[${block(value.map((item) => JSON.stringify(item ?? null)))}]`;
  const textOf = (field: unknown): string => (holdsRecords(field) ? unfolded(field, inner) : JSON.stringify(field));
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${block(fields.map(([name, field]) => `${JSON.stringify(name)}: ${textOf(field)}`))}}`;
}

/** A whole file's text. List the file in .oxfmtrc.json's `ignorePatterns`, or the formatter unfolds it again. */
export const linePerRecord = (value: object): string => `${unfolded(value, '')}\n`;
