import { answered, defineSuite, linearizable } from 'quorum-dojo/kit';

export default defineSuite({
  request({ random, n }) {
    const key = random.pick(['a', 'b']);
    return random.chance(0.6)
      ? { operation: 'append', key, value: n }
      : { operation: 'poll', key, offset: random.between(0, 2) };
  },
  finalRequest: { operation: 'poll', key: 'a', offset: 0 },
  scenes: {
    'many-logs'({ nodes, random, ask, wait }) {
      for (let n = 0; n < 240; n++) {
        ask(random.pick(nodes), { operation: 'append', key: String.fromCharCode(97 + (n % 24)), value: 1_000_000 + n });
        wait(10);
      }
    },
  },
  always: {
    linearizable: linearizable<number[]>({
      initial: [],
      key: (request) => request.key,
      step: (log, request) =>
        request.operation === 'append' ? [[...log, request.value], log.length] : [log, log.slice(request.offset)],
    }),
  },
  eventually: { answered },
});
