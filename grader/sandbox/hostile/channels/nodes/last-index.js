// A pattern remembers where it stopped.
// @route per-node
const pattern = /a/g;
function write() { pattern.test('a'); }
function read() { return pattern.lastIndex; }
