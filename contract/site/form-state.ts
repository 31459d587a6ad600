/** What a form shows after it was sent. */
export type FormState =
  | { kind: 'idle' }
  /**
   * `values` refills the form with what the user typed. It never holds a password or a token. `resembles` names an
   * existing item that the user may have meant.
   */
  | { kind: 'refused'; message: string; field?: string; values: Record<string, string>; resembles?: string }
  /** `link` is a new one-time link to pass on, `token` a new personal token, and `next` a page to load afresh. */
  | { kind: 'done'; message: string; link?: { path: string; expiresAtMs: number }; token?: string; next?: string };

export type FormDone = Extract<FormState, { kind: 'done' }>;

export type FormAction = (before: FormState, data: FormData) => Promise<FormState>;

export const idle: FormState = { kind: 'idle' };

/**
 * The most characters that a field takes, and that a refusal gives back. No valid value is nearly as long, so a pasted
 * essay is still refused with the field's own reason, and never makes the form too large to send.
 */
export const fieldLengthMax = 1000;

/** Fields that are never sent back to the page, or stored in the browser. */
export const secretFields: ReadonlySet<string> = new Set(['password', 'current', 'token']);

/** The `values` of a refusal. */
export function refillOf(fields: Record<string, string>): Record<string, string> {
  const typed = Object.entries(fields).filter(([name]) => !secretFields.has(name));
  return Object.fromEntries(typed.map(([name, text]) => [name, text.slice(0, fieldLengthMax)]));
}
