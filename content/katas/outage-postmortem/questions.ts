/** The six questions of every analysis, with guidance that reveals no answers. */

export interface Question {
  /** Reviews store it, so never reuse it for another question. */
  id: 'fallacy' | 'failure-model' | 'time' | 'detector' | 'consensus' | 'prevention';
  question: string;
  /** What the question's terms mean, for someone who has taken no course. */
  terms: string;
  /** Leads into its choices (choices.ts), of which a claim takes `picks`. */
  claim: string;
  picks: 1 | 2;
  /** What a good answer does, and what to quote. */
  guidance: string;
  /** A good answer's typical length. It is only advice: the checks cover just the total and the minimum. */
  words: { from: number; to: number };
}

export const questions: readonly [Question, Question, Question, Question, Question, Question] = [
  {
    id: 'fallacy',
    question: 'Which fallacy of distributed computing was violated? Quote the line.',
    terms: 'A fallacy is a false belief about networks that a design relies on.',
    claim: 'The fallacy that fits best',
    picks: 1,
    guidance: `Say how the report supports your choice, and copy that line into the quotation field. If one fallacy explains how
the outage started and another why it lasted, choose either, and say which is which. If you chose “none”, say why even the closest doesn’t fit.`,
    words: { from: 60, to: 150 },
  },
  {
    id: 'failure-model',
    question: 'What failure model did the design assume? Was it violated?',
    terms: 'A failure model lists the failures that a design expects and can survive. Any other failure violates it.',
    claim: 'What the design assumed about failures',
    picks: 1,
    guidance: `Say what the designers expected to fail, and how many at a time. The report often says so when it describes the design.
Then say what actually failed, and how that was different, with a figure. If several assumptions broke, choose the one that did most harm.`,
    words: { from: 70, to: 200 },
  },
  {
    id: 'time',
    question: 'Were time or clocks involved? How?',
    terms: '“Time” can mean three things: what a clock shows, how long something takes, and the order of events.',
    claim: 'The part that time played',
    picks: 1,
    guidance: `Keep clocks, durations and order apart. Timestamps
in a report don’t prove that any of them mattered. If your answer is no, give a reason: name what might look like a time problem here, and
explain why it isn’t one.`,
    words: { from: 30, to: 150 },
  },
  {
    id: 'detector',
    question: 'Was a failure detector involved? Too aggressive, too slow, or correct but unhelpful?',
    terms: `A failure detector decides that something has failed: a health check, a timeout, an alarm, a person at a screen. It is too
aggressive if it gives up on a part that still works, and correct but unhelpful if it is right, yet acting on it does no good.`,
    claim: 'The detector that mattered most',
    picks: 1,
    guidance: `Say which one you mean, what it concluded and when, and who acted on it. Then weigh it up, using a figure. If there are several, choose the one
that mattered most. If none was at fault, say how fast detection was.`,
    words: { from: 40, to: 150 },
  },
  {
    id: 'consensus',
    question: 'Was consensus or leader election involved? Did it behave as designed?',
    terms:
      'In consensus, several machines agree on one value. In a leader election, they agree which of them is in charge.',
    claim: 'What consensus or an election did',
    picks: 1,
    guidance: `Did several parties have to agree on a value or a leader, and how? If so, did they agree, and was it on the thing that mattered?
Distinguish safety (nothing wrong is decided) from progress (something is decided). If the report mentions no such mechanism, don’t invent
one: say so, and say who decided instead.`,
    words: { from: 40, to: 150 },
  },
  {
    id: 'prevention',
    question: 'Which of the 15 concepts would you cite in a runbook to prevent a recurrence?',
    terms: `A runbook lists the steps that a team follows to run and repair a system. The concepts are the usual names for common
problems and remedies.`,
    claim: 'The two concepts that would help most',
    picks: 2,
    guidance: `The list “The 15 concepts”, below the checks, explains them. For each of your two, give the one step it adds to the runbook: who does
what, when, and how you would notice if it were skipped. Leave out any step that wouldn’t have changed this outage, however sensible it is.`,
    words: { from: 80, to: 250 },
  },
];
