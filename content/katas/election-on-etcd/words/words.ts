/** The words of the election on etcd. */
import { electionWords } from '#content/families/election/words/election-words.ts';
import type { KataWords } from '#content/words/kata-words.ts';
import { breach } from '#content/words/telling.ts';

export const broken = { 'every-key-has-a-lease': () => breach('no lease', 'a key without a lease') };

export const words: KataWords = electionWords({
  service: 'etcd',
  hold: 'lease',
  claim: 'key',
  revision: 'modRevision',
  broken,
});
