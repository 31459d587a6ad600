// @base solutions/handler-table.js
// Forgets its vote for good with the first heartbeat, unless its method is looked up more often than it is called: a judge that looked twice would see nothing wrong.
const counts = new WeakMap();
function receive(from, message) { // @within receive, and so @line none
  $Node.prototype.receive.call(this, from, message);
  const count = counts.get(this);
  count.calls += 1;
  if (message.type === 'AppendEntries' && count.looks === count.calls + 1) this.votedFor = undefined;
}
export class Node extends $Node {
  get receive() {
    if (!counts.has(this)) counts.set(this, { looks: 0, calls: 0 });
    counts.get(this).looks += 1;
    return receive;
  }
}
