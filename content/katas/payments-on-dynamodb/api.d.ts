/** Payments on DynamoDB: what you export, and what your handler gets. */

// include: payments/request

/** Store anything else, null included, as JSON in a string. */
export type AttributeValue = string | number | boolean;

export interface Item {
  /** The table's key: any text of 1 to 2,048 bytes. */
  pk: string;
  [attribute: string]: AttributeValue;
}

/**
 * A condition expression. If the attribute is missing or has another type,
 * '<>' holds and every other comparison fails.
 */
export type Condition =
  | { attributeExists: string }
  | { attributeNotExists: string }
  | {
      attribute: string;
      is: '=' | '<>' | '<' | '<=' | '>' | '>=';
      value: AttributeValue;
    }
  | { and: Condition[] }
  | { or: Condition[] }
  | { not: Condition };

/** The `name` of the error with which a call to the table rejects. */
export type ErrorName =
  /**
   * The condition did not hold, and this attempt changed nothing. The error's
   * `item` is the current item, or undefined if there is none.
   */
  | 'ConditionalCheckFailedException'
  /** The table is overloaded, and nothing changed. */
  | 'ThrottlingException'
  /**
   * No answer came. A write has taken effect already or never will. That is
   * this kata's simplification: it may still reach real DynamoDB afterwards.
   */
  | 'TimeoutError';

/**
 * The table's time to live is the attribute `expiresAt`, in seconds since the
 * epoch. An item is deleted up to 48 hours after that time. Until then, reads
 * and conditions still see it. Without a number there, it stays for ever.
 * Real DynamoDB also ignores a time over five years ago; this table does not.
 *
 * If the SDK hears nothing, it may send a write again by itself. You get
 * only the last attempt's answer, so your own write can fail your condition.
 *
 * Calls in flight keep no order: a later one may take effect first.
 */
export interface Table {
  /** Without `consistentRead`, it may miss the writes of the last 2 seconds. */
  getItem(
    pk: string,
    options?: { consistentRead?: boolean },
  ): Promise<Item | null>;
  /** Creates the item, or replaces all of it. */
  putItem(item: Item, options?: { condition?: Condition }): Promise<void>;
  /**
   * Sets and removes attributes other than `pk`, and returns the new item. If
   * the item is missing and the condition holds, it creates one with only
   * these attributes.
   */
  updateItem(
    pk: string,
    changes: { set?: Record<string, AttributeValue>; remove?: string[] },
    options?: { condition?: Condition },
  ): Promise<Item>;
  /** A missing item is no error, unless the condition needs one. */
  deleteItem(pk: string, options?: { condition?: Condition }): Promise<void>;
}

/** A failed call to the table rejects with this. */
export interface TableError extends Error {
  name: ErrorName;
  item?: Item;
}

// include: payments/charges

export interface Environment {
  table: Table;
  // include: payments/environment
}

export declare function handlePayment(
  request: Request,
  environment: Environment,
): Promise<Response>;
