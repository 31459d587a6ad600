/** Guards the forms that agree to a cohort's terms. */
import { z } from 'zod';
import { currentTerms } from '#contract/teaching/terms.ts';

const shown = z.object({ terms: z.literal(currentTerms) });

/** Refuses a form whose page showed other terms. The refusal names no field, so that an older page displays it too. */
export const withTerms = <Input>(schema: z.ZodType<Input>): z.ZodType<Input> =>
  z
    .unknown()
    .refine((fields) => shown.safeParse(fields).success, 'The terms have changed. Reload this page to read them.')
    .pipe(schema);
