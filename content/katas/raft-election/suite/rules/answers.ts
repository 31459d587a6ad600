import { finding, omission } from '#grader/check/finding.ts';
import type { NodeBook } from '../books/book-entries.ts';
import { lastSent } from './last-calls.ts';
import { article, headed, Name, name, receives, replyTo, type Rule, sends, when } from './rule.ts';

export const everyRequestAnswered: Rule = {
  id: 'every-request-answered',
  title: 'Every request is answered exactly once, in the event that receives it',
  headline: 'A request did not get exactly one answer',
  explanation:
    'A candidate cannot win without replies, and a refusal is how an old leader or candidate learns of the new term.',
  source: 'Contract; Ongaro & Ousterhout 2014, §5.1',
  on: ['request-vote-received', 'append-entries-received', 'vote-reply-sent', 'append-reply-sent'],
  reached: (turn) => receives(turn, 'RequestVote', 'AppendEntries'),
  check(turn, books) {
    const { node, received } = turn;
    const request =
      received !== null && (received.message.type === 'RequestVote' || received.message.type === 'AppendEntries')
        ? received
        : null;
    const expected = request === null ? null : replyTo[request.message.type as keyof typeof replyTo];
    let answers = 0;
    let last: (typeof turn.sent)[number] | undefined;
    for (const flight of turn.sent) {
      const { type } = flight.message;
      if (type !== 'RequestVoteReply' && type !== 'AppendEntriesReply') continue;
      if (request !== null && flight.to === request.from && type === expected) {
        answers++;
        last = flight;
      } else
        return headed(
          'A reply matched no request',
          finding`${Name(node)} sent ${name(books.nodes[flight.to] as NodeBook)} ${article(type)} ${when(turn, flight)} without receiving a matching request in that event.`,
        );
    }
    if (request === null || answers === 1) return null;
    const sender = books.nodes[request.from] as NodeBook;
    if (answers === 0) {
      const instead = turn.sent[0] ? `no ${expected!}` : 'nothing';
      return headed(
        'A request got no answer',
        omission(
          finding`${Name(node)}, a ${node.role.toLowerCase()} in term ${node.term}, received ${article(request.message.type)} for term ${request.message.term} from ${name(sender)} ${when(turn, turn)} and did not answer it: it sent ${instead} in that event. ${lastSent(node, books)}`,
        ),
      );
    }
    return headed(
      'A request got more than one answer',
      finding`${Name(node)} answered one ${request.message.type} from ${name(sender)} ${answers === 2 ? 'twice' : `${answers} times`} ${when(turn, last)}.`,
    );
  },
};

export const replyCarriesCurrentTerm: Rule = {
  id: 'reply-carries-current-term',
  title: 'A reply carries the receiver’s own, updated term',
  headline: 'A node gave a wrong reply',
  explanation:
    'The sender relies on that term to tell a fresh reply from an old one, and to learn that its own term is over. A heartbeat for the current term succeeds, so that the leader knows who follows it.',
  source: 'Ongaro & Ousterhout 2014, Figure 2 (results: currentTerm, for the sender to update itself)',
  on: ['vote-reply-sent', 'append-reply-sent'],
  reached: (turn) => sends(turn, 'RequestVoteReply', 'AppendEntriesReply'),
  check(turn, books) {
    const { node, received } = turn;
    if (received === null) return null;
    for (const flight of turn.sent) {
      const { message } = flight;
      if (message.type !== 'RequestVoteReply' && message.type !== 'AppendEntriesReply') continue;
      const receiver = books.nodes[flight.to] as NodeBook;
      if (message.term !== turn.term)
        return headed(
          'A reply carried the wrong term',
          finding`${Name(node)}, in term ${turn.term} by then, answered ${name(receiver)} with term ${message.term} ${when(turn, flight)}.`,
        );
      if (message.type === 'AppendEntriesReply' && !message.granted && received.message.term === turn.term)
        return finding`${Name(node)} answered an AppendEntries for its own term ${turn.term} from ${name(receiver)} with success: false ${when(turn, flight)}.`;
    }
    return null;
  },
};

export const messagesWellFormed: Rule = {
  id: 'messages-well-formed',
  title: 'Messages say who sent them and carry no entries',
  headline: 'A message broke the contract',
  explanation:
    'A voter records its vote under candidateId, so a wrong id gives the vote to another node. Entries belong to log replication, which this kata leaves out.',
  source: 'Contract',
  on: ['request-vote-sent', 'append-entries-sent'],
  reached: (turn) => sends(turn, 'RequestVote', 'AppendEntries'),
  check(turn) {
    for (const flight of turn.sent) {
      const { message } = flight;
      if (message.sender !== -1 && message.sender !== turn.node.id)
        return finding`${Name(turn.node)} sent ${article(message.type)} ${when(turn, flight)} that names node ${message.sender} as its sender.`;
      if (message.entries > 0)
        return finding`${Name(turn.node)} sent an AppendEntries with entries ${when(turn, flight)}. A heartbeat must have none.`;
    }
    return null;
  },
};
