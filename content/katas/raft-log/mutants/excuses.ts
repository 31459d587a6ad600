/** Mutants that bring about a condition under which one check says nothing. Another must then catch them. */
import { mutants } from '#content/testing/mutants.ts';

const of = 'figure-two.ts';

export default mutants({
  'starts-with-all-committed': {
    of,
    killedBy: 'starts-from-disk',
    bug: 'A node commits its saved log as it starts, when no rule for commits looks.',
    edits: [['saved?.log ?? [];', ['saved?.log ?? [];', 'this.commitIndex = this.log.length;']]],
  },
  'reply-echoes-the-term': {
    of,
    killedBy: 'every-request-answered',
    bug: 'A reply carries the request’s term, so it is not compared with the disk.',
    edits: [['term: this.currentTerm, success', 'term: message.term, success']],
  },
  'restamps-entries': {
    of,
    killedBy: 'entries-stored',
    bug: 'A follower stores entries with its leader’s term, which seems to show that their logs match.',
    edits: [['index - 1), entry]', 'index - 1), { ...entry, term }]']],
  },
  'tick-sends-replies': {
    of,
    killedBy: 'every-request-answered',
    bug: 'A tick reaches every peer, but with a reply.',
    edits: [["type: 'AppendEntries',", "type: 'AppendEntriesReply', success: false, index: 0,"]],
  },
});
