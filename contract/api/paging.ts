/** Every list is paged alike. A cursor names the last item, so items that come or go shift no later page. */
import { z } from 'zod';

const pageItemsMax = 200;

export const unknownCursor = 'Use the `next` of this list’s previous page';

const outOfRange = `Use a whole number from 1 to ${pageItemsMax}`;

/** A list's query. Clients treat a cursor as opaque, so its pattern stays out of the OpenAPI file. */
export const pageQuery = (cursor: RegExp) =>
  z.strictObject({
    limit: z.coerce
      .number(outOfRange)
      .int(outOfRange)
      .min(1, outOfRange)
      .max(pageItemsMax, outOfRange)
      .default(50)
      .describe('How many items a page holds.'),
    cursor: z
      .string()
      .max(100)
      .refine((text) => cursor.test(text), unknownCursor)
      .optional()
      .describe('The `next` of the previous page.'),
  });

export const pageSchema = <Item extends z.ZodType>(item: Item) =>
  z.object({
    items: z.array(item),
    next: z.string().nullable().describe('The `cursor` for the next page. Null on the last.'),
  });

/** A stretch of a list in the order of its ids, because a name may change between two pages. */
export interface IdStretch {
  after: string | undefined;
  take: number;
}

/** `rest` holds the items after the cursor: all of them, or at least one more than `limit`. */
export const pageOf = <Item>(rest: readonly Item[], limit: number, cursorOf: (item: Item) => string) => ({
  items: rest.slice(0, limit),
  next: rest.length > limit ? cursorOf(rest[limit - 1]!) : null,
});
