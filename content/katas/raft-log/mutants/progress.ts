import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'never-backs-up': {
    of: 'figure-two.ts',
    killedBy: 'log-reaches-everyone',
    bug: 'A leader ignores refusals.',
    edits: [['Math.min(this.nextIndex.get(peer)!, index)', 'this.nextIndex.get(peer)!']],
  },
  'waits-for-everyone': {
    of: 'figure-two.ts',
    killedBy: 'proposal-commits',
    bug: 'A leader commits only what every node has.',
    edits: [['Math.floor(stored.length / 2)', 'stored.length - 1']],
  },
  'lone-leader-never-commits': {
    of: 'pipeline.ts',
    killedBy: 'proposal-commits',
    bug: 'A leader tries to commit only on a reply.',
    edits: [['this.tryToCommit(this.log.length);', '']],
  },
  'broadcasts-on-every-reply': {
    of: 'figure-two.ts',
    killedBy: 'no-flood',
    bug: 'Every reply makes the leader send to all its peers.',
    edits: [['if (success) this.commit();', ['if (success) this.commit();', 'this.tick();']]],
  },
});
