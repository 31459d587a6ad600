/** The time limits of each kind of program. PostgreSQL must enforce them, because a frozen process enforces nothing. */
import { hourMs, minuteMs } from '#contract/time-units.ts';

/** How long each kind of program waits for the answer to one query. */
export const answerMs = {
  /** A person is waiting. */
  site: 20_000,
  /** Longer than the 30 s that pg-boss allows its own maintenance. */
  worker: minuteMs,
  /** Seeding or removing a whole term is slow, and the operator can press Ctrl-C. */
  command: hourMs,
};

export type Program = keyof typeof answerMs;

/**
 * A process that is silent for this long in a transaction loses it, and its locks. A shorter limit would cut off a site
 * that is only busy, as when a whole hall starts at once.
 */
export const stallMs = 10_000;

/** The one limit on a transaction, for both PostgreSQL and Prisma. The site's longest erase an account or copy a course. */
export const transactionMs: Record<Program, number> = { site: 2 * minuteMs, worker: minuteMs, command: hourMs };

/** A statement that sets the limits for a session. It keeps an operator's stricter ones, and skips unknown ones. */
export function limiting(program: Program): string {
  const limitsMs = {
    idle_in_transaction_session_timeout: stallMs,
    // This includes waits for locks. The server gives up before the client does, so no backend stays behind.
    statement_timeout: answerMs[program] - 1000,
    // A client that stops halfway through sending a statement does not count as idle. PostgreSQL 17 added this limit.
    transaction_timeout: transactionMs[program],
    // None of the above interrupts a backend that is sending a result which nobody reads.
    tcp_user_timeout: stallMs,
  };
  const rows = Object.entries(limitsMs).map(([name, ms]) => `('${name}', '${ms}ms')`);
  return `
    select set_config(name, value, false) from (values ${rows.join(', ')}) as wanted (name, value)
    where current_setting(name, true)::interval not between '1ms' and value::interval`;
}
