/** What a learner's program holds and does at an event. Only the last replay of a shown execution collects it. */
import { z } from 'zod';

/** A value of the learner's, as their language writes it. Every text in it is hostile. */
export type OwnValue =
  /** A number, a string in its quotes, `None`, the name of a function. */
  | string
  | {
      kind: 'list' | 'set' | 'map' | 'object';
      /** An object's class or struct. */
      name?: string | undefined;
      /** A list's and a set's keys are empty. */
      entries: [key: string, value: OwnValue][];
      /** How many entries did not fit. */
      more?: number | undefined;
    }
  /** `hidden`: the language gives no access, as to `#votes`. `code`: reading it would run some. `large`: over a limit. */
  | { unreadable: 'hidden' | 'code' | 'large' };

export const ownValueSchema: z.ZodType<OwnValue> = z.union([
  z.string(),
  z.object({
    kind: z.enum(['list', 'set', 'map', 'object']),
    name: z.string().optional(),
    entries: z.array(z.tuple([z.string(), z.lazy(() => ownValueSchema)])),
    more: z.number().int().positive().optional(),
  }),
  z.object({ unreadable: z.enum(['hidden', 'code', 'large']) }),
]);

/** A field's name, and its value's index in the trace's `values`. Equal values have the same index. */
export const variableSchema = z.tuple([z.string(), z.number().int().nonnegative()]);

/** A line of the learner's source that acted in an event. */
export const actingLineSchema = z.object({
  /** From 1. */
  line: z.number().int().positive(),
  /** Set if the judge called the function that begins here: its name. Otherwise this line called the environment. */
  within: z.string().optional(),
});
export type ActingLine = z.infer<typeof actingLineSchema>;
