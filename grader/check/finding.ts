import type { BudgetReport } from '#contract/verdict/budget.ts';

/**
 * The sentence that says what went wrong, together with the events it cites. Written as one template, so that the two
 * cannot drift apart: the n-th event mentioned is the n-th cause, and the latest of them is where the rule was broken.
 *
 *     finding`Process ${2} had its ${ordinal(4)} event ${at(7)}, and its own entry says ${3}.`
 */
export interface Finding {
  message: string;
  /** Indices of the events that the message cites, in its order; the latest is where the rule was broken. */
  causes: number[];
  /** For each cause, the index in the message just past its words. */
  cited: number[];
  /**
   * What broke the rule: the judge's note of something the submission did, or one of its functions. Undefined for an
   * omission.
   */
  by?: object | undefined;
  /** Something did not happen, so the verdict also says where the node's goroutine or task is blocked, if one is. */
  isOmission?: true;
  /** Replaces its rule's headline, if that rule breaks in different ways. */
  headline?: string | undefined;
  /** The lane of the node that is at fault or waiting, unless the last cited event is its own. */
  atFault?: number | undefined;
  /** In a ladder: the id of the first stage that this breach may break, if its schedule has a part for a later stage. */
  stage?: string | undefined;
  /** Set if the rule is a budget. */
  budget?: BudgetReport;
}

/** See `Finding.isOmission`. */
export const omission = (found: Finding): Finding => ({ ...found, isOmission: true });

/** An event mentioned in a sentence. */
export class Citation {
  readonly event: number;
  readonly words: string;
  /** What the submission did in that event, if the sentence is about it: see `Finding.by`. */
  readonly by: object | undefined;
  constructor(event: number, words: string, by?: object) {
    this.event = event;
    this.words = words;
    this.by = by;
  }
}

/** "at tick 7". */
export const at = (event: number, by?: object): Citation => new Citation(event, `at tick ${event}`, by);

/**
 * A template tag that builds a finding. Each `Citation` becomes a cause, and the last one supplies `by`. A part that is
 * a finding brings its own citations.
 */
export function finding(texts: TemplateStringsArray, ...parts: (string | number | Citation | Finding)[]): Finding {
  const found: Finding = { message: texts[0]!, causes: [], cited: [], by: undefined };
  for (const [index, given] of parts.entries()) {
    const part =
      given instanceof Citation
        ? { message: given.words, causes: [given.event], cited: [given.words.length], by: given.by }
        : given;
    if (typeof part === 'object') {
      found.causes.push(...part.causes);
      found.cited.push(...part.cited.map((end) => found.message.length + end));
      if (part.causes.length > 0) found.by = part.by;
      found.message += part.message;
    } else found.message += String(part);
    found.message += texts[index + 1]!;
  }
  return found;
}
