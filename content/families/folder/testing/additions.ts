/** Two small katas that use groups, wrong clocks, goals, a scene and budgets, with one program in each language. */
import { descriptionSchema } from '#contract/folder/description.ts';

const rule = (title: string, more = {}) => ({ title, explanation: title, ...more });
const common = { format: 1, title: 'Additions', summary: 'Try the additions.', minutes: 5, settleMs: 1_000 };

/**
 * It has no operation. A node reports its groups and its clock at its start, and again after each of three timers. Only
 * wrong clocks break its goals.
 */
export const rollCall = {
  description: descriptionSchema.parse({
    ...common,
    slug: 'roll-call',
    groups: { viewService: { size: 1, survivors: 'all' }, servers: { size: 3 } },
    outputs: { lead: { arguments: { members: 'json', clock: 'number' } } },
    faults: ['clocks'],
    rules: {
      groups: rule('A node knows the groups'),
      timers: rule('Timers follow the clock'),
      offset: rule('Clocks start at 0', { goal: 'No offset' }),
      rate: rule('Clocks keep true time', { goal: 'No drift' }),
    },
  }),
  suite: `import { defineSuite } from 'quorum-dojo/kit';
const byNode = ({ nodes, outputs }) => nodes.map((id) => outputs.filter(({ node }) => node === id));
const isOff = (reports, key) => reports.length !== 4 || reports.some((one, n) => Math.abs(one[key] - reports[0][key] - n * 100.5) > 0.01);
const text = ({ viewService, servers }) => JSON.stringify([viewService, servers]);
export default defineSuite({
  always: {
    groups: ({ groups, outputs }) => outputs.some(({ members }) => text(members) !== text(groups)) && 'Other groups.',
    offset: (history) => byNode(history).some(([first]) => first?.clock > 0) && 'A clock is ahead.',
  },
  eventually: {
    timers: (history) => byNode(history).some((reports) => isOff(reports, 'clock')) && 'A timer was early or late.',
    rate: (history) => byNode(history).some((reports) => isOff(reports, 'at')) && 'A clock drifts.',
  },
});`,
  javascript: `export class Node {
  constructor(environment) {
    const report = (left) => {
      environment.lead(environment.groups, environment.now());
      if (left > 0) environment.setTimer(100.5, () => report(left - 1));
    };
    report(3);
  }
  receive() {}
}`,
  python: `class Node:
    def __init__(self, environment):
        def report(left):
            environment.lead(environment.groups, environment.now())
            if left > 0:
                environment.set_timer(100.5, lambda: report(left - 1))
        report(3)

    def receive(self, sender, message): pass
`,
  go: `package solution
import ("dojo/rollcall"; "time")
type Node struct{}
func NewNode(env rollcall.Env) *Node {
	const period = 100500 * time.Microsecond
	report := func() { env.Lead(env.Groups(), time.Since(time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)).Seconds()*1000) }
	report()
	go func() {
		time.Sleep(period)
		report()
		<-time.NewTicker(period).C
		report()
		time.AfterFunc(period, report)
	}()
	return &Node{}
}
func (*Node) Receive(from int, message any) {}`,
};

/** A node saves each rumour, and sends it to all its peers. */
export const gossip = {
  description: descriptionSchema.parse({
    ...common,
    slug: 'loud-gossip',
    nodes: { min: 2, max: 3 },
    operations: { tell: { arguments: { rumour: 'json' }, reply: 'null' } },
    faults: ['restarts'],
    scenes: { crowd: { title: 'Every node tells a rumour', nodes: 25, delayMs: 100 } },
    rules: {
      answered: rule('Requests are answered'),
      messages: rule('Few messages', {
        goal: 'Quiet',
        budget: { scene: 'crowd', cost: 'messages', per: 'request', max: 24.5 },
      }),
      sent: rule('Few bytes', { budget: { scene: 'crowd', cost: 'bytesSent', per: 'node', max: 2_000 } }),
      stored: rule('Small disks', { budget: { scene: 'crowd', cost: 'bytesStored', max: 2_000 } }),
    },
  }),
  suite: `import { answered, defineSuite } from 'quorum-dojo/kit';
const tell = { operation: 'tell', rumour: { text: 'café <😀>', heard: [1, 2] } };
export default defineSuite({
  request: () => tell,
  scenes: { crowd: ({ nodes, ask }) => nodes.forEach((node) => ask(node, tell)) },
  eventually: { answered },
});`,
  javascript: `export class Node {
  constructor(environment) { this.environment = environment; }
  tell(request, rumour) {
    this.environment.disk.save({ rumour });
    for (const peer of this.environment.peers) this.environment.send(peer, { type: 'gossip', rumour });
    this.environment.reply(request, null);
  }
  receive() {}
}`,
  python: `class Node:
    def __init__(self, environment): self.environment = environment

    def tell(self, request, rumour):
        self.environment.disk.save({"rumour": rumour})
        for peer in self.environment.peers:
            self.environment.send(peer, {"type": "gossip", "rumour": rumour})
        self.environment.reply(request, None)

    def receive(self, sender, message): pass
`,
  go: `package solution
import "dojo/loudgossip"
type Node struct{ env loudgossip.Env }
type gossip struct{ rumour any }
func NewNode(env loudgossip.Env) *Node { return &Node{env} }
func (n *Node) Tell(request int, rumour any) {
	n.env.Save(gossip{rumour})
	for _, peer := range n.env.Peers() { n.env.Send(peer, gossip{rumour}) }
	n.env.Reply(request, nil)
}
func (*Node) Receive(from int, message any) {}`,
};
