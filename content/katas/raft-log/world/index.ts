/** Raft log replication: what Run needs. */
import { defineWorld } from '#grader/kit/world/world.ts';
import { visible } from './visible.ts';

const ticks = 'tick(), which the judge calls again and again';

export default defineWorld({
  exports: { Replica: 'class' },
  instead: { 'to wait': ticks, 'to repeat': ticks, 'a network': 'environment.send' },
  promises:
    'Your code uses promises. Callbacks that can run within the current event finish before the judge inspects the replica; anything that waits longer is too late.',
  visible,
});
