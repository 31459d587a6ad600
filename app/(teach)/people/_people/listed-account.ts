/** An account as the people page lists it. */

export interface ListedAccount {
  id: string;
  name: string;
  email: string;
  role: string;
  operator: boolean;
  demo: boolean;
  submissions: number;
  sinceMs: number;
  removedMs: number | null;
  /** When they asked for a new password. */
  askedMs: number | null;
  /** When their unused link was created. */
  linkMadeMs: number | null;
  /** Whether this is the viewer's own account. */
  own: boolean;
}
