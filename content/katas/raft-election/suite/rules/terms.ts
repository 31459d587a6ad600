import { finding, omission } from '#grader/check/finding.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import { hearsMajority } from './looking-back.ts';
import { halfSaved, headed, anySent, article, Name, name, receives, when, type Rule } from './rule.ts';

export const termNeverFalls: Rule = {
  id: 'term-never-falls',
  title: 'A node’s term never decreases',
  headline: 'A node went back to an older term',
  explanation:
    'Terms are Raft’s clock. A node that returns to an older term no longer knows its vote there, and can vote again or follow a deposed leader.',
  source: 'Ongaro & Ousterhout 2014, §5.1',
  on: ['term-changed', 'start'],
  reached: ({ kind, received }, before) =>
    kind === 'restart' ? before.term > 0 : received !== null && received.message.term < before.term,
  check(turn, { happened }) {
    const { node } = turn;
    if (turn.term >= node.term) return halfSaved(turn, 'older-term');
    if (turn.kind === 'restart' && node.crash) {
      const disk = happened[node.crash.event]?.disk;
      const onDisk = disk ? `Its disk said term ${disk.term}.` : 'It had never saved.';
      return finding`${Name(node)} was in term ${node.term} when it crashed ${when(node.crash)}, and came back ${when(turn)} in term ${turn.term}. ${onDisk}`;
    }
    if (turn.kind === 'start')
      return finding`${Name(node)} started ${when(turn)} in term ${turn.term}, though its disk said term ${node.term}.`;
    const prompted = turn.received
      ? `, on receiving ${article(turn.received.message.type)} for term ${turn.received.message.term}`
      : '';
    return finding`${Name(node)} went from term ${node.term} back to term ${turn.term} ${when(turn, turn)}${prompted}.`;
  },
};

export const durableBeforeSend: Rule = {
  id: 'durable-before-send',
  title: 'Term and vote are on disk before a message depends on them',
  headline: 'A node sent a term or vote that it had not saved',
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
        return finding`${Name(turn.node)} sent ${name(receiver)} ${article(message.type)} for term ${message.term} ${when(turn, flight)}, while its disk ${disk === null ? 'was still empty' : `still said term ${saved}`}.${savedLater(turn, disk)}`;
      if (saved > message.term) continue;
      const vote = disk?.vote ?? -1;
      if (message.type === 'RequestVoteReply' && message.granted && vote !== receiver.id)
        return finding`${Name(turn.node)} voted for ${name(receiver)} in term ${message.term} ${when(turn, flight)}, while its disk said ${vote === -1 ? 'it had not voted' : `it had voted for node ${vote}`}.${savedLater(turn, disk)}`;
      // A node that voted twice has one of the votes on its disk. If it asks for votes without voting for itself, other
      // rules report that.
      if (message.type !== 'RequestVote' || turn.vote !== turn.node.id) continue;
      if (vote !== turn.node.id && !books.twice(saved, turn.node.index))
        return finding`${Name(turn.node)} asked for votes in term ${message.term} ${when(turn, flight)}, while its vote for itself was not on its disk.${savedLater(turn, disk)}`;
    }
    return null;
  },
};

/** The picture shows the disk after the event, when it may be right. */
const savedLater = (turn: Turn, diskAtSend: Turn['disk']): string =>
  turn.disk === diskAtSend ? '' : ' It saved later in that event, after the message had left.';

/** "stayed a candidate", "became a leader". */
const roleAfter = ({ node, role }: Turn): string =>
  `${role === node.role ? 'stayed' : 'became'} a ${role.toLowerCase()}`;

export const higherTermAdopted: Rule = {
  id: 'higher-term-adopted',
  title: 'A higher term turns any node into a follower',
  headline: 'A node mishandled a higher term',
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
      return headed(
        'A node did not adopt a higher term',
        omission(
          finding`${Name(node)}, in term ${node.term}, received ${article(message.type)} for term ${message.term} from ${name(sender)} ${when(turn, turn)}, but was in term ${turn.term} afterwards.`,
        ),
      );
    if (turn.role !== 'Follower')
      return headed(
        'A node did not step down for a higher term',
        finding`${Name(node)} received ${article(message.type)} for the higher term ${message.term} from ${name(sender)} ${when(turn, turn)} but ${roleAfter(turn)}.`,
      );
    // A vote that was given but not sent counts as a missing answer.
    const reply = turn.sent.find((flight) => flight.to === received.from && flight.message.type === 'RequestVoteReply');
    const voted = message.type === 'RequestVote' && turn.vote === sender.id && reply?.message.granted !== false;
    if (turn.vote === -1 || voted) return null;
    return headed(
      'A node began a new term with its vote already used',
      finding`${Name(node)} adopted term ${message.term} ${when(turn, turn)} with votedFor ${turn.vote}: a new term must start with no vote.`,
    );
  },
};

export const olderTermRefused: Rule = {
  id: 'older-term-refused',
  title: 'A message from an older term changes nothing',
  headline: 'A node acted on a message from an older term',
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
  headline: 'A candidate did not follow its term’s leader',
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
    return omission(
      finding`${Name(node)}, a candidate in term ${node.term}, received an AppendEntries for that term from ${name(books.nodes[received.from] as NodeBook)} ${when(turn, turn)} but ${roleAfter(turn)}.`,
    );
  },
};
