/** Names, emails and links as tab-separated lines, which a spreadsheet reads as three columns. */
import type { Person } from '#contract/roster/person.ts';
import { defuseFormulas } from '#contract/text/defuse-formulas.ts';

export const linkOf = (origin: string, code: string): string => `${origin}/invited/${code}`;

export const linkLines = (origin: string, people: readonly Person[]): string =>
  people
    .flatMap(({ name, email, code }) =>
      code === null ? [] : [[name, email, linkOf(origin, code)].map(asText).join('\t')],
    )
    .join('\n');

/** As in an export, formulas stay text and quotation marks survive. */
const asText = (cell: string): string => {
  const text = defuseFormulas(cell);
  return /["\t\r\n]|[,;]\s*[=+\-@]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
};
