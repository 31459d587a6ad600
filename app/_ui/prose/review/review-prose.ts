/**
 * Converts between a review or self-assessment and a draft's prose. Pure. A draft may be malformed or come from another
 * version of the page.
 */
import { markSchema, type Mark, type Marks, type Rubric } from '#content/prose/rubric.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import type { ProseShape } from '../drafting/prose-shape.ts';
import { markNames, markOrder } from './marks.ts';

export interface ReviewDraft {
  marks: Marks;
  /** Keyed by rubric line, with '' for the whole text. Includes remarks that were started but are still empty. */
  remarks: Readonly<Record<string, string>>;
  reasons: string;
}

/** A draft's field names are these prefixes followed by a line's id. */
const mark = 'mark ';
const remark = 'remark ';

export function reviewOf(prose: Prose | null): ReviewDraft {
  const given = Object.entries(prose ?? {});
  /** Applies `read` to the fields with the prefix `name`, and keys the results by line. */
  const byLine = <Value>(name: string, read: (value: Prose[string]) => Value | undefined) =>
    Object.fromEntries(
      given.flatMap(([field, text]) => {
        const value = field.startsWith(name) ? read(text) : undefined;
        return value === undefined ? [] : [[field.slice(name.length), value]];
      }),
    );
  const asText = (value: Prose[string] | undefined) => (typeof value === 'string' ? value : undefined);
  return {
    marks: byLine<Mark>(mark, (value) => markSchema.safeParse(value).data),
    remarks: byLine(remark, asText),
    reasons: asText(prose?.['reasons']) ?? '',
  };
}

export const proseOfReview = ({ marks, remarks, reasons }: ReviewDraft): Prose => ({
  ...named(mark, marks),
  ...named(remark, remarks),
  ...(reasons !== '' && { reasons }),
});

const named = (name: string, byLine: Readonly<Record<string, string>>): Prose =>
  Object.fromEntries(Object.entries(byLine).map(([line, value]) => [name + line, value]));

/** The non-empty remarks, in the server's format. */
export const remarksOf = ({ remarks }: Pick<ReviewDraft, 'remarks'>): { line: string; text: string }[] =>
  Object.entries(remarks).flatMap(([line, text]) => (text.trim() === '' ? [] : [{ line, text }]));

/** The reasons, then each line's mark and remark, then the overall remark. */
export const reviewShape = ({ lines }: Rubric): ProseShape =>
  shapeOf([
    { field: 'reasons', name: 'Reasons' },
    ...lines.flatMap(({ id }, index) => [
      markField(id, index),
      { field: remark + id, name: `Remark on line ${index + 1}` },
    ]),
    { field: remark, name: 'Overall remark' },
  ]);

/** One mark per line. */
export const assessmentShape = ({ lines }: Rubric): ProseShape =>
  shapeOf(lines.map(({ id }, index) => markField(id, index)));

interface Field {
  field: string;
  name: string;
  isMark?: true;
}

const markField = (id: string, index: number): Field => ({
  field: mark + id,
  name: `Line ${index + 1}`,
  isMark: true,
});

function shapeOf(fields: readonly Field[]): ProseShape {
  return {
    names: fields.map(({ name }) => name),
    isMark: (index) => fields[index]?.isMark ?? false,
    read: (prose) =>
      fields.map(({ field, isMark }) => {
        const value = prose?.[field];
        if (!isMark) return typeof value === 'string' ? value : '';
        const known = markSchema.safeParse(value).data;
        return known ? markNames[known] : '';
      }),
    write: (texts) =>
      Object.fromEntries(
        fields.flatMap(({ field, isMark }, index) => {
          const text = texts[index] ?? '';
          const value = isMark ? markOrder.find((each) => markNames[each] === text) : text;
          return value === undefined || value === '' ? [] : [[field, value]];
        }),
      ),
  };
}
