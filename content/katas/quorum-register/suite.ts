import { answered, defineSuite, linearizable } from 'quorum-dojo/kit';

export default defineSuite({
  request: ({ random, n }) => (random.chance(0.55) ? { operation: 'read' } : { operation: 'write', value: `v${n}` }),
  always: {
    linearizable: linearizable<string | null>({
      initial: null,
      step: (value, request) => (request.operation === 'write' ? [request.value, null] : [value, value]),
    }),
  },
  eventually: { answered },
  mistakes: {
    'no-answer': { fact: 'unanswered', hint: 4, step: 3, headline: 'A node left a message unanswered' },
    'no-retry': { fact: 'not-resent', step: 6, headline: 'A node did not ask again in time' },
    'waits-too-long': { fact: 'kept-waiting', hint: 1, headline: 'A node kept waiting for more answers' },
    'no-query': { fact: 'asked-nobody', step: 4, headline: 'A node trusted its own copy' },
    'counted-twice': { fact: 'repeated-answer', step: 5, headline: 'One node’s answer counted twice' },
    'old-life': { fact: 'stale-answer', fault: 'restarts', step: 8, headline: 'An old answer counted after a restart' },
    'old-round': { fact: 'stale-answer', hint: 4, step: 5, headline: 'An answer to an earlier round counted' },
    'no-majority': { fact: 'too-few-answers', hint: 1, headline: 'A round ended with too few answers' },
    'not-saved': { fact: 'unsaved', step: 8, headline: 'A node vouched for a copy that it had not saved' },
    'not-loaded': { fact: 'not-restored', step: 8, headline: 'A restart lost a copy or its timestamp' },
    tie: { fact: 'same-version', step: 3, headline: 'Two writes got the same timestamp' },
    restamped: { fact: 'changed-version', step: 3, headline: 'One value got two timestamps' },
    'low-counter': { fact: 'low-version', step: 4, headline: 'A later write got no higher counter' },
    'older-wins': { fact: 'kept-older', hint: 2, headline: 'A node passed over the newest copy' },
    'no-order': { fact: 'kept-different', step: 3, headline: 'Nodes disagree on which copy is newer' },
    'no-write-back': { fact: 'unconfirmed', step: 7, headline: 'A read returned a value before a majority had it' },
  },
});
