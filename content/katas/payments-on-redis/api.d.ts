/** Payments on Redis: what you export, and what your handler gets. */

// include: payments/request

/** Give at most one of NX, XX and IFEQ, and at most one of PX and KEEPTTL. */
export interface SetOptions {
  /** Sets the key only if it is missing. */
  NX?: boolean;
  /** Sets the key only if it exists. */
  XX?: boolean;
  /** Sets the key only if it exists and has exactly this value. */
  IFEQ?: string;
  /** The key is gone after this many whole milliseconds, at least 1. */
  PX?: number;
  /**
   * Keeps the key's time to live, if it has one. After a `set` with neither
   * PX nor KEEPTTL, the key never expires.
   */
  KEEPTTL?: boolean;
  /** Returns the old value or null, whether or not the key was set. */
  GET?: boolean;
}

/**
 * One Redis 8.4 primary, which evicts nothing. Every call is atomic, and may
 * reject with a `code`:
 * - 'UNAVAILABLE': the write has taken effect already or never will. That is
 *   this kata's simplification: a write may still reach real Redis afterwards
 * - 'OOM', only from `set`: memory is full, and nothing changed
 *
 * Calls in flight keep no order, as with a pool of connections: a later one
 * may take effect first.
 *
 * A failover may silently undo the writes of the last second, even
 * acknowledged ones: values, deletions and times to live. It happens at most
 * once per payment.
 *
 * Unlike this client, many real ones send a write again by themselves if they
 * lose the connection, so there your own write can fail your condition.
 */
export interface Redis {
  /** Returns 'OK', or null if the condition did not hold. But see GET. */
  set(key: string, value: string, options?: SetOptions): Promise<string | null>;
  get(key: string): Promise<string | null>;
  /** Returns how many keys it deleted: 0 or 1. */
  del(key: string): Promise<number>;
  /** Like `del`, but only if the key has exactly this value. */
  delex(key: string, condition: { IFEQ: string }): Promise<number>;
  /**
   * Sets the time to live. Zero or less deletes the key. Returns 1, or 0 if
   * the key is missing.
   */
  pexpire(key: string, milliseconds: number): Promise<number>;
  /** Milliseconds left; -1 if the key never expires, -2 if it is missing. */
  pttl(key: string): Promise<number>;
}

/** A failed call to Redis rejects with this. */
export interface RedisError extends Error {
  code: 'UNAVAILABLE' | 'OOM';
}

// include: payments/charges

export interface Environment {
  redis: Redis;
  // include: payments/environment
}

export declare function handlePayment(
  request: Request,
  environment: Environment,
): Promise<Response>;
