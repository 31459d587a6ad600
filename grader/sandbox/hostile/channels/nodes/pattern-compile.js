// compile() replaces even a frozen pattern.
// @route per-node
const pattern = /a/;
function write() { pattern.compile('b'); }
function read() { return pattern.test('b'); }
