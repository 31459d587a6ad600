/** The diagram's label for the event that breaks a rule. It must make sense to a reader who sees nothing else. */
export interface Breach {
  /**
   * One or two lines of at most 24 characters, which the list reads as one sentence: "nothing in flight, yet", "answers
   * 409".
   */
  label: readonly string[];
  /** The label on a phone, in at most 14 characters. */
  brief: string;
}

export const breach = (brief: string, ...label: string[]): Breach => ({ brief, label });

/** Labels by rule id. One returns null if the trace lacks the facts, and the event then keeps its usual words. */
export type Breaches<Moment> = Readonly<Record<string, (moment: Moment) => Breach | null>>;
