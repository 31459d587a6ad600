/** What became of a mail, as pages show it. */

export interface Delivery {
  /** `sent`: the mail server has accepted it. */
  state: 'waiting' | 'sent' | 'failed';
  email: string;
  /** When it was last tried, or else queued. */
  atMs: number;
  /** Why the last try failed. */
  problem: string | null;
}

type Row = Omit<Delivery, 'atMs'> & { createdAt: Date; triedAt: Date | null };

export const deliveryOf = ({ state, email, problem, createdAt, triedAt }: Row): Delivery => ({
  state,
  email,
  problem,
  atMs: +(triedAt ?? createdAt),
});
