// One call site always gets the same strings: a key that all nodes share.
// @route per-node
const seen = new WeakSet();
const site = () => ((strings) => strings)`key`;
function write() { seen.add(site()); }
function read() { return seen.has(site()); }
