/** What the picture says at the event that breaks a rule. Somebody who sees nothing else has to understand it. */
export interface Breach {
  /**
   * One or two lines of at most 24 characters, which the list reads as one sentence: "nothing in flight, yet", "answers 409".
   */
  label: readonly string[];
  /** On a phone, in at most 14. */
  brief: string;
}

export const breach = (brief: string, ...label: string[]): Breach => ({ brief, label });

/** By the rule's id. Null where the trace does not hold the fact: then the event's usual words stand. */
export type Breaches<Moment> = Readonly<Record<string, (moment: Moment) => Breach | null>>;
