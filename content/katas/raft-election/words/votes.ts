/**
 * Who has voted for whom: the judge's count where the trace has one, else counted from the answers that nodes sent and received.
 * All by the nodes' own ids.
 */
import type { Trace, TraceEvent } from '../../../../contract/trace.ts';
import type { Names } from '../../../words/names.ts';
import { member, numberIn, numbersIn } from '../../../words/reading.ts';
import { standingOf } from './standing.ts';

export interface Votes {
  /** Whom the node has voted for in its present term, itself included. */
  given: readonly number[];
  /** Whose votes it holds as a candidate or leader of that term. */
  held: readonly number[];
}

interface Book {
  /** By term: a vote given stays given, crashes and lower terms notwithstanding. */
  given: Map<number, readonly number[]>;
  held: readonly number[];
  term: number;
}

/** After each event, the votes of the node that it happened to. */
export function votesOf({ events }: Trace, names: Names): readonly Votes[] {
  const books = new Map<number, Book>();
  return events.map((event) => {
    const book = books.get(event.node) ?? { given: new Map<number, readonly number[]>(), held: [], term: 0 };
    books.set(event.node, book);
    count(book, event, names);
    const told = event.ledger?.votes;
    const given = numbersIn(told, 'given') ?? book.given.get(book.term) ?? [];
    const self = names.id(event.node);
    // A node that has voted for another in this term has no vote left for itself, whatever it thinks.
    const isSpent = given.length > 1 && given[0] !== self;
    const held = numbersIn(told, 'held') ?? book.held;
    return { given, held: isSpent ? held.filter((id) => id !== self) : held };
  });
}

/** The same by event, for tables that look up whichever is a lane's latest. */
export function votesByEvent(trace: Trace, names: Names): ReadonlyMap<TraceEvent, Votes> {
  const votes = votesOf(trace, names);
  return new Map(trace.events.map((event, index) => [event, votes[index]!]));
}

function count(book: Book, event: TraceEvent, names: Names): void {
  const { term, vote, role } = standingOf(event);
  if (event.kind === 'crash' || event.kind === 'restart') book.held = [];
  if (term !== null && term !== book.term) {
    book.held = [];
    book.term = term;
  }
  const self = names.id(event.node);
  const stands = role === 'candidate' || role === 'leader';
  // To ask for votes is to give one's own, whatever the node says of it.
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

/** The same list where it is in there already: most events change no votes. */
const withOne = (list: readonly number[], id: number): readonly number[] => (list.includes(id) ? list : [...list, id]);
