/** Raft leader election: what Run needs. */
import { defineWorld } from '#grader/kit/world/world.ts';
import { visible } from './visible.ts';

export default defineWorld({
  exports: { Node: 'class' },
  instead: {
    'to wait': 'environment.setTimer(milliseconds, callback)',
    'to repeat': 'environment.setTimer(milliseconds, callback), and set it again in the callback',
    'to cancel': 'environment.clearTimer(timer)',
    'the time': 'environment.now()',
    chance: 'environment.random()',
    'a network': 'environment.send',
  },
  promises:
    'Your code uses promises. Callbacks that can run within the current event finish before the judge inspects the node; anything that waits longer is too late.',
  visible,
});
