import { finding } from '#grader/check/finding.ts';
import type { NodeBook } from '../books/book-entries.ts';
import { hearsMajority } from './looking-back.ts';
import { halfSaved, anySent, article, Name, name, receives, when, type Rule } from './rule.ts';

export const termNeverFalls: Rule = {
  id: 'term-never-falls',
  title: 'A node’s term never decreases',
  explanation:
    'Terms are Raft’s clock. A node that returns to an older term no longer knows its vote there, and can vote again or follow a deposed leader.',
  source: 'Ongaro & Ousterhout 2014, §5.1',
  on: ['term-changed', 'start'],
  reached: ({ kind, received }, before) =>
    kind === 'restart' ? before.term > 0 : received !== null && received.message.term < before.term,
  check(turn) {
    const { node } = turn;
    if (turn.term >= node.term) return halfSaved(turn, 'older-term');
    if (turn.kind === 'restart' && node.crash)
      return finding`${Name(node)} was in term ${node.term} when it crashed ${when(node.crash)}, and came back ${when(turn)} in term ${turn.term}.`;
    return finding`${Name(node)} went from term ${node.term} back to term ${turn.term} ${when(turn, turn)}.`;
  },
};

export const durableBeforeSend: Rule = {
  id: 'durable-before-send',
  title: 'Term and vote are on disk before a message depends on them',
  explanation:
    'A message is a promise. A node that sends first and crashes before it saves forgets that promise, and can vote again in the same term. Two leaders may follow.',
  source: 'Ongaro & Ousterhout 2014, Figure 2 (persistent state: updated on stable storage before responding to RPCs)',
  on: anySent,
  reached: ({ sent }) => sent.length > 0,
  check(turn, books) {
    for (const flight of turn.sent) {
      const { message, disk } = flight;
      const saved = disk?.term ?? 0;
      const receiver = books.nodes[flight.to] as NodeBook;
      if (saved < message.term)
        return finding`${Name(turn.node)} sent ${name(receiver)} ${article(message.type)} for term ${message.term} ${when(turn, flight)}, while its disk still said term ${saved}.`;
      if (saved > message.term) continue;
      const vote = disk?.vote ?? -1;
      if (message.type === 'RequestVoteReply' && message.granted && vote !== receiver.id)
        return finding`${Name(turn.node)} voted for ${name(receiver)} in term ${message.term} ${when(turn, flight)}, while its disk said ${vote === -1 ? 'it had not voted' : `it had voted for node ${vote}`}.`;
      // A node that voted twice has one of the votes on its disk. If it asks for votes without voting for itself, other
      // rules report that.
      if (message.type !== 'RequestVote' || turn.vote !== turn.node.id) continue;
      if (vote !== turn.node.id && !books.twice(saved, turn.node.index))
        return finding`${Name(turn.node)} asked for votes in term ${message.term} ${when(turn, flight)}, while its vote for itself was not on its disk.`;
    }
    return null;
  },
};

export const higherTermAdopted: Rule = {
  id: 'higher-term-adopted',
  title: 'A higher term turns any node into a follower',
  explanation:
    'A higher term means that the cluster has moved on. It is how an old leader or candidate learns to stop, so it counts in every request and reply, even a refused one.',
  source: 'Ongaro & Ousterhout 2014, §5.1',
  on: ['higher-term'],
  reached: ({ received }, before) => received !== null && received.message.term > before.term,
  check(turn, books) {
    const { node, received } = turn;
    if (received === null || received.message.term <= node.term) return null;
    const { message } = received;
    const sender = books.nodes[received.from] as NodeBook;
    if (turn.term !== message.term)
      return finding`${Name(node)}, in term ${node.term}, received ${article(message.type)} for term ${message.term} from ${name(sender)} ${when(turn, turn)}, but was in term ${turn.term} afterwards.`;
    if (turn.role !== 'Follower')
      return finding`${Name(node)} received ${article(message.type)} for the higher term ${message.term} from ${name(sender)} ${when(turn, turn)} but stayed a ${turn.role.toLowerCase()}.`;
    // A vote that was given but not sent counts as a missing answer.
    const reply = turn.sent.find((flight) => flight.to === received.from && flight.message.type === 'RequestVoteReply');
    const voted = message.type === 'RequestVote' && turn.vote === sender.id && reply?.message.granted !== false;
    if (turn.vote === -1 || voted) return null;
    return finding`${Name(node)} adopted term ${message.term} ${when(turn, turn)} with votedFor ${turn.vote}: a new term must start with no vote.`;
  },
};

export const olderTermRefused: Rule = {
  id: 'older-term-refused',
  title: 'A message from an older term changes nothing',
  explanation:
    'Messages can arrive long after their election is over. A node that acts on one may follow a deposed leader, or give away a vote that it has already used.',
  source: 'Ongaro & Ousterhout 2014, §5.1 and Figure 2',
  on: ['older-term'],
  reached: ({ received }, before) => received !== null && received.message.term < before.term,
  check(turn, books) {
    const { node, received } = turn;
    if (received === null || received.message.term >= node.term) return null;
    const { message } = received;
    const sender = books.nodes[received.from] as NodeBook;
    const answer = turn.sent.find(
      (flight) =>
        flight.to === received.from &&
        (flight.message.type === 'RequestVoteReply' || flight.message.type === 'AppendEntriesReply'),
    );
    if (answer?.message.granted)
      return finding`${Name(node)}, in term ${node.term}, answered ${article(message.type)} for term ${message.term} from ${name(sender)} with ${message.type === 'RequestVote' ? 'a vote' : 'success'} ${when(turn, answer)}.`;
    if (turn.term === node.term && turn.vote === node.vote && turn.role === node.role) return null;
    const stepsDown = node.role === 'Leader' && turn.role === 'Follower' && turn.term === node.term;
    // A leader that has lost its majority may notice that in any event.
    if (stepsDown && !hearsMajority(turn, books)) return null;
    const what =
      turn.role !== node.role
        ? `made it a ${turn.role.toLowerCase()}`
        : turn.term !== node.term
          ? `took it to term ${turn.term}`
          : 'changed its votedFor';
    return finding`${Name(node)} was a ${node.role.toLowerCase()} in term ${node.term}; ${article(message.type)} for term ${message.term} from ${name(sender)} ${what} ${when(turn, turn)}.`;
  },
};

export const candidateYields: Rule = {
  id: 'candidate-yields-to-leader',
  title: 'A candidate that hears from the leader of its term follows it',
  explanation:
    'Another node has already won this term. A candidate that carries on times out, starts a new term and deposes a healthy leader.',
  source: 'Ongaro & Ousterhout 2014, §5.2',
  on: ['append-entries-received'],
  reached: (turn, before) =>
    before.role === 'Candidate' && receives(turn, 'AppendEntries') && turn.received?.message.term === before.term,
  check(turn, books) {
    const { node, received } = turn;
    if (received === null || received.message.type !== 'AppendEntries' || node.role !== 'Candidate') return null;
    if (received.message.term !== node.term || turn.role === 'Follower') return null;
    return finding`${Name(node)}, a candidate in term ${node.term}, received an AppendEntries for that term from ${name(books.nodes[received.from] as NodeBook)} ${when(turn, turn)} but stayed a ${turn.role.toLowerCase()}.`;
  },
};
