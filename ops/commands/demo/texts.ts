/** What learners of the demo write, and what its instructor answers. */
import { goodResolverAnalysis } from '#content/katas/outage-postmortem/samples/good-cloudflare-1111-2023-10-04.ts';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import type { Prose } from '#contract/attempt/draft.ts';

/** Texts about one thing. A weak one is returned with `reason`. */
export interface Texts {
  good: readonly Prose[];
  weak: Prose;
  reason: string;
}

const sentences = (good: readonly string[], weak: string, reason: string): Texts => ({
  good: good.map((sentence) => ({ sentence })),
  weak: { sentence: weak },
  reason,
});

/** By kata. */
export const explanations: Readonly<Record<string, Texts>> = {
  'logical-clocks': sentences(
    [
      'Each process counts its events and sends its count with every message, and the receiver continues from the larger count plus one, so a cause always has a smaller number than its effect.',
      'Every event adds one to a local counter, every message carries that counter, and a receiver takes the maximum of the two before adding one, which keeps effects after their causes.',
    ],
    'All processes agree on the same time, so their events can simply be sorted by it.',
    'No clock is synchronised here. Say what a process counts, and what it does with the count in a message.',
  ),
  'raft-election': sentences(
    [
      'A leader needs votes from more than half of the nodes, any two such groups share a node, and that node writes its one vote per term to disk before it answers.',
      'Each node votes once per term and remembers it across a crash, and since two majorities always overlap, two candidates can never both win the same term.',
    ],
    'The timeouts are random, so two nodes never become candidates at the same moment and there is only one leader.',
    'Random timeouts make split votes rare. What makes a second leader impossible, even when two nodes run at once?',
  ),
  'idempotent-payments': sentences(
    [
      'The handler claims the client’s key with one atomic insert, charges under a key derived from it, and stores the answer, so every repeat gets that answer instead of a second charge.',
      'Only the request that inserts the key first may charge, it always uses the same key at the processor, and all repeats are answered from the stored result.',
    ],
    'The server looks up whether the key was used before and only charges the card if it was not.',
    'Two requests can look at the same moment, and both find nothing. What decides between them?',
  ),
  'outage-postmortem': sentences(
    [
      'Look for something the design took for granted, find the moment in the report when it turned out to be false, and name the gap with the concept that describes it.',
      'Find the assumption about failures, time or the network that the system relied on, quote the event that broke it, and give that kind of mistake its textbook name.',
    ],
    'Look for the first thing that broke and for the change that caused it.',
    'That is the trigger. Why could one change do so much harm?',
  ),
};

export const paymentArguments: Texts = {
  good: [
    {
      argument: `A client retries until it gets an answer, so a request can arrive any number of times, and a lost answer says nothing about the charge.
The handler inserts the client’s key before it does anything else. The insert is atomic: one request proceeds, the others get a 409.

The charge carries a key derived from the client’s, which makes it safe to repeat after a time-out or a crash. If the process dies after the
claim, a later request takes the claim over. If it dies after the charge or before the answer is stored, the repeated charge returns the first
one. A final answer is stored and replayed; a repeat with a different body is rejected.

All of this holds for the 24 hours that the store and the processor remember keys.`,
    },
  ],
  weak: {
    argument: `Every request has a unique key. Before the card is charged the server checks whether this key is in the table. If it is, the stored
answer is returned. If it is not, the card is charged and the key is saved with the result. So the customer is charged exactly once, even if the
network is slow and the request is sent again.`,
  },
  reason:
    'Walk through a crash after each call. What does the retry find when the charge went through and nothing was saved?',
};

type GoodAnalysis = typeof goodGithubAnalysis;

const vagueAnswer = `The detector was at fault, because it reacted to something that was not the real problem. With better monitoring the team would
have known earlier what was going on, and the outage would have been shorter. This is why companies should invest in good alerts and test them
regularly, so that everyone knows what to do when one of them fires at night.`;

const analysis = (good: GoodAnalysis, reason: string): Texts => ({
  good: [good],
  weak: {
    ...good,
    claims: good.claims.with(3, 'blameless'),
    answers: good.answers.map((answer, index) => (index === 3 ? vagueAnswer : answer)),
  },
  reason,
});

/** By incident. */
export const analyses: Readonly<Record<string, Texts>> = {
  [goodGithubAnalysis.incident]: analysis(
    goodGithubAnalysis,
    'The fourth answer would fit any outage. Was the detector wrong about the primaries? Quote the moment.',
  ),
  [goodResolverAnalysis.incident]: analysis(
    goodResolverAnalysis,
    'The fourth answer would fit any outage. Who noticed first, and how long after the expiry?',
  ),
};
