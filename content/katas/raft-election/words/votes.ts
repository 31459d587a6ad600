/**
 * Who voted for whom, by node id. Uses the judge's count if the trace has one, and otherwise counts the replies that
 * nodes sent and received.
 */
import { member, numberIn, numbersIn } from '#content/words/reading.ts';
import type { Names } from '#content/words/scene.ts';
import { bringsBack, takesDown } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { nodeStateOf } from './node-state.ts';

export interface Votes {
  /** Whom the node has voted for in its current term, including itself. */
  given: readonly number[];
  /** Whose votes it holds as a candidate or leader of that term. */
  held: readonly number[];
}

interface Book {
  /** By term. A vote stays given, even after a crash or a fall to a lower term. */
  given: Map<number, readonly number[]>;
  held: readonly number[];
  term: number;
}

/** For each event, the votes of its node afterwards. */
export function votesOf({ events }: Trace, names: Names): readonly Votes[] {
  const books = new Map<number, Book>();
  return events.map((event) => {
    const book = books.get(event.node) ?? { given: new Map<number, readonly number[]>(), held: [], term: 0 };
    books.set(event.node, book);
    count(book, event, names);
    const told = event.ledger?.votes;
    const given = numbersIn(told, 'given') ?? book.given.get(book.term) ?? [];
    const self = names.id(event.node);
    // A node that has voted for another in this term has no vote left for itself, even if it believes so.
    const isSpent = given.length > 1 && given[0] !== self;
    const held = numbersIn(told, 'held') ?? book.held;
    return { given, held: isSpent ? held.filter((id) => id !== self) : held };
  });
}

/** The same, keyed by event, for tables that look up a lane's latest event. */
export function votesByEvent(trace: Trace, names: Names): ReadonlyMap<TraceEvent, Votes> {
  const votes = votesOf(trace, names);
  return new Map(trace.events.map((event, index) => [event, votes[index]!]));
}

function count(book: Book, event: TraceEvent, names: Names): void {
  const { term, vote, role } = nodeStateOf(event);
  if (takesDown(event.kind) || bringsBack(event.kind)) book.held = [];
  if (term !== null && term !== book.term) {
    book.held = [];
    book.term = term;
  }
  const self = names.id(event.node);
  const stands = role === 'candidate' || role === 'leader';
  // Asking for votes counts as voting for itself, regardless of what the node reports.
  const asks = event.sent?.some(({ type }) => type === 'RequestVote') ?? false;
  if (stands && (vote === self || asks)) {
    give(book, book.term, self);
    book.held = withOne(book.held, self);
  }
  for (const { type, to, body } of event.sent ?? [])
    if (type === 'RequestVoteReply' && member(body, 'voteGranted') === true)
      give(book, numberIn(body, 'term') ?? book.term, names.id(to));
  const { message } = event;
  if (event.kind !== 'receive' || message?.type !== 'RequestVoteReply' || !stands) return;
  if (member(message.body, 'voteGranted') === true && numberIn(message.body, 'term') === book.term)
    book.held = withOne(book.held, names.id(message.from));
}

const give = (book: Book, term: number, to: number): void => {
  book.given.set(term, withOne(book.given.get(term) ?? [], to));
};

/** Returns the same list if it already has the id, because most events change no votes. */
const withOne = (list: readonly number[], id: number): readonly number[] => (list.includes(id) ? list : [...list, id]);
