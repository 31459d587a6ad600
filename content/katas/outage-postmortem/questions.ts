/** The six questions of every analysis, with guidance that reveals no answers. */

export interface Question {
  /** Reviews store it, so never reuse it for another question. */
  id: 'fallacy' | 'failure-model' | 'time' | 'detector' | 'consensus' | 'prevention';
  question: string;
  /** What the question's terms mean, for someone who has taken no course. */
  terms: string;
  /** What a good answer does, and what to quote. */
  guidance: string;
  /** A good answer's typical length. It is only advice: the checks cover just the total and the minimum. */
  words: { from: number; to: number };
}

export const questions: readonly [Question, Question, Question, Question, Question, Question] = [
  {
    id: 'fallacy',
    question: 'Which fallacy of distributed computing was violated? Quote the line.',
    terms: 'A fallacy is a false belief about networks that a design relies on. There are eight:',
    guidance: `Name one of the eight, point to the line in the report that supports it, and copy that line into the quotation field. If one
fallacy explains how the outage started and another why it lasted, say which is which. If none fits cleanly, name the closest and say what
doesn’t fit. An honest “none” that rules out the closest is better than a forced match.`,
    words: { from: 60, to: 150 },
  },
  {
    id: 'failure-model',
    question: 'What failure model did the design assume? Was it violated?',
    terms: 'A failure model lists the failures that a design expects and can survive. Any other failure violates it.',
    guidance: `Answer in two parts. First, what did the designers expect to fail, how, and how many at a time? The report often says so when it
describes the design. Second, what actually failed, and how was that different: in kind (dead, silent, late, wrong), in number, or because
the failures weren’t independent? If parts of the system made different assumptions, say so. Include a figure from the report.`,
    words: { from: 70, to: 200 },
  },
  {
    id: 'time',
    question: 'Were time or clocks involved? How?',
    terms: '“Time” can mean three things: what a clock shows, how long something takes, and the order of events.',
    guidance: `Say which of the three you mean, and keep them apart. Timestamps
in a report don’t prove that any of them mattered. If your answer is no, give a reason: name what might look like a time problem here, and
explain why it isn’t one.`,
    words: { from: 30, to: 150 },
  },
  {
    id: 'detector',
    question: 'Was a failure detector involved? Too aggressive, too slow, or correct but unhelpful?',
    terms: `A failure detector decides that something has failed: a health check, a timeout, an alarm, a person at a screen. It is too
aggressive if it gives up on a part that still works, and correct but unhelpful if it is right, yet acting on it does no good.`,
    guidance: `Say which one you mean, what it concluded and when, and who acted on it. Then weigh it up, using a figure. If there are several, choose the one
that mattered most. If none was at fault, say how fast detection was.`,
    words: { from: 40, to: 150 },
  },
  {
    id: 'consensus',
    question: 'Was consensus or leader election involved? Did it behave as designed?',
    terms:
      'In consensus, several machines agree on one value. In a leader election, they agree which of them is in charge.',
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
    guidance: `Name two or more from the list “The 15 concepts”, below the checks. For each, give the one step it adds to the runbook: who does
what, when, and how you would notice if it were skipped. Leave out any step that wouldn’t have changed this outage, however sensible it is.`,
    words: { from: 80, to: 250 },
  },
];
