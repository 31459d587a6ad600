/** The words of the election on ZooKeeper. */
import { electionWords } from '#content/families/election/words/election-words.ts';
import type { KataWords } from '#content/words/kata-words.ts';
import { breach } from '#content/words/telling.ts';

export const broken = {
  'only-ephemeral-children': () => breach('wrong mode', 'a znode in', 'the wrong mode'),
  'no-herd': () => breach('third woken', 'a third node is woken'),
};

export const words: KataWords = electionWords({
  service: 'ZooKeeper',
  hold: 'session',
  claim: 'znode',
  revision: 'czxid',
  broken,
});
