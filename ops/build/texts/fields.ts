/** The kinds of field that our texts share. */
import { z } from 'zod';

/** Trimmed, so that it does not matter whether a block begins with `>` or `>-`. */
export const text = z.string().trim().min(1);

export const id = z
  .string()
  .regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'must be lower-case words or numbers, joined by dashes.');

export const link = z.url({
  protocol: /^https$/,
  error: explainFormat('must be an address that begins with https://.'),
});
/** A report's former address may predate HTTPS. */
export const formerLink = z.url({ error: explainFormat('must be a web address.') });
export const day = z.iso.date({ error: explainFormat('must be a date, written as 2018-10-21.') });

/** Leaves a missing or empty field to the general messages. */
function explainFormat(message: string): (issue: { code: string }) => string | undefined {
  return ({ code }) => (code === 'invalid_format' ? message : undefined);
}

/** A value, and where it stands below the field that is being checked. */
export type Placed = readonly [value: string, ...path: PropertyKey[]];

/** Reports each value that came before, in this list or among `taken`. */
export function refuseRepeats(
  values: readonly Placed[],
  context: z.RefinementCtx,
  taken: readonly string[] = [],
): void {
  const seen = new Set(taken);
  for (const [value, ...path] of values) {
    if (seen.has(value))
      context.addIssue({ code: 'custom', path, message: `"${value}" is already used. Change or remove one.` });
    seen.add(value);
  }
}

/** A list without repeats. */
export const distinctList = <Item extends string>(item: z.ZodType<Item>) =>
  z.array(item).superRefine((items, context) => {
    const values = items.map((value, index): Placed => [value, index]);
    refuseRepeats(values, context);
  });

/** One field's value in each item of the list at `path`. */
export const column = <Field extends string>(
  items: readonly Record<Field, string>[],
  field: Field,
  ...path: PropertyKey[]
): Placed[] => items.map((item, index) => [item[field], ...path, index, field]);

/** A group that has exactly these fields. */
export function fieldsNamed<Name extends string, Field extends z.ZodType>(
  names: readonly Name[],
  field: (name: Name) => Field,
) {
  return z.strictObject(Object.fromEntries(names.map((name) => [name, field(name)])) as Record<Name, Field>);
}
