/** Figure 8, which the slow run judges, and mistakes that are typical of Go. Each compiles. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'commits-the-median': {
    of: 'no-goroutines.go',
    killedBy: 'commit-own-term',
    bug: 'A leader commits any entry that a majority has, even from an earlier term.',
    edits: [['r.termAt(onMajority) == r.CurrentTerm', 'onMajority > r.commitIndex']],
  },
  'compares-with-an-alias': {
    of: 'no-goroutines.go',
    killedBy: 'saved-before-acknowledging',
    bug: 'A follower saves only if its log differs from the old slice, whose entries append has overwritten too.',
    edits: [
      ['index = request.PrevLogIndex', ['index = request.PrevLogIndex', 'old := r.Log']],
      ['len(request.Entries) > 0', '!slices.Equal(old, r.Log)'],
    ],
  },
  'counts-only-the-maps-keys': {
    of: 'no-goroutines.go',
    killedBy: 'commit-needs-majority',
    bug: 'A leader relies on a map’s zero values, so its majority leaves out the peers that have not replied.',
    edits: [['r.matchIndex[peer] = 0', '']],
  },
});
