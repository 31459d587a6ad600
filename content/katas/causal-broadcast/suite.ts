import { defineSuite, findRepeat, type History, type Output, type Request, type Rule, say } from 'quorum-dojo/kit';

const isAboutValue = (event: History['events'][number]): event is Request | Output =>
  event.kind === 'request' || event.kind === 'output';

interface EarlyDelivery {
  delivery: Output;
  /** The broadcast of its value, and a cause of that which the node had not delivered. */
  request: Request;
  cause: Request | Output;
}

/** Each delivery is checked, so a value's direct causes are enough. */
function findEarlyDelivery({ nodes, events }: History): EarlyDelivery | undefined {
  const known = new Map(nodes.map((node) => [node, [] as (Request | Output)[]]));
  const delivered = new Map(nodes.map((node) => [node, new Set<string>()]));
  const origins = new Map<string, { request: Request; causes: (Request | Output)[] }>();
  for (const event of events.filter(isAboutValue)) {
    const { node, value } = event;
    if (event.kind === 'request') origins.set(value, { request: event, causes: [...known.get(node)!] });
    else {
      const has = delivered.get(node)!;
      const origin = origins.get(value);
      const cause = origin?.causes.find((earlier) => !has.has(earlier.value));
      if (origin && cause) return { delivery: event, request: origin.request, cause };
      has.add(value);
    }
    known.get(node)!.push(event);
  }
}

/** The missing cause is one of the origin's own values if the origin broadcast it, and another node's if it only delivered it. */
const overtook =
  (kind: 'request' | 'output', whose: string): Rule =>
  (history) => {
    const early = findEarlyDelivery(history);
    if (early?.cause.kind !== kind) return;
    const { request, cause } = early;
    return say`“${cause.value}” and “${request.value}” have ${whose}. Either the second left ${request} without naming the first as a cause, or its receiver did not wait.`;
  };

export default defineSuite({
  request: ({ n }) => ({ operation: 'broadcast', value: `v${n}` }),

  always: {
    'nothing-invented'({ requests, outputs }) {
      const broadcasts = new Map(requests.map((request) => [request.value, request.order]));
      const odd = outputs.find(({ value, order }) => (broadcasts.get(value) ?? Infinity) > order);
      return odd && say`Node ${odd.node} delivered “${odd.value}” ${odd}, but nobody had broadcast that.`;
    },

    'delivered-once'({ outputs }) {
      const twice = findRepeat(outputs, ({ node, value }) => `${node} ${value}`);
      if (!twice) return;
      const { first, again } = twice;
      return say`Node ${first.node} delivered “${first.value}” ${first}, and again ${again}.`;
    },

    'causal-order'(history) {
      const early = findEarlyDelivery(history);
      if (!early) return;
      const { delivery, request, cause } = early;
      const did = cause.kind === 'request' ? 'broadcast' : 'delivered';
      const before = say`Node ${cause.node} ${did} “${cause.value}” ${cause}, and then broadcast “${request.value}” ${request}.`;
      return say`${before} Node ${delivery.node} delivered “${delivery.value}” ${delivery}, without having delivered “${cause.value}”.`;
    },
  },

  eventually: {
    'survivors-agree'({ survivors, events, outputs }) {
      const delivered = new Map(survivors.map((node) => [node, new Set<string>()]));
      for (const { node, value } of outputs) delivered.get(node)?.add(value);
      for (const event of events.filter(isAboutValue)) {
        if (!delivered.has(event.node)) continue;
        const lacking = survivors.find((node) => !delivered.get(node)!.has(event.value));
        if (lacking === undefined) continue;
        const did = event.kind === 'request' ? 'broadcast' : 'delivered';
        return say`Node ${event.node} ${did} “${event.value}” ${event}, but node ${lacking} did not deliver it.`;
      }
    },

    'falls-silent': ({ crashes, lateMessage }) =>
      crashes.length === 0 &&
      lateMessage &&
      say`Node ${lateMessage.node} sent a message ${lateMessage}, over 3 s after the last fault and broadcast.`,
  },

  mistakes: {
    'origin-order': {
      test: overtook('request', 'one origin'),
      step: 3,
      headline: 'A value overtook one from its own origin',
    },
    'other-cause': {
      test: overtook('output', 'two origins'),
      step: 4,
      headline: 'A value overtook one from another origin',
    },
    stuck: { fact: 'held-back', step: 3, headline: 'A value arrived, but never became ready' },
    'no-relay': { fact: 'never-sent', fault: 'crashes', step: 7, headline: 'A survivor did not pass a value on' },
    'not-sent': { fact: 'never-sent', step: 2, headline: 'A node never sent a value to a peer' },
    'no-retry': { fact: 'not-resent', step: 6, headline: 'A node stopped sending a value too early' },
    'no-ack': { fact: 'unanswered', step: 6, headline: 'A node did not acknowledge a message' },
    'ack-ignored': { fact: 'resent-after-answer', step: 6, headline: 'An acknowledgement did not stop the repeats' },
  },
});
