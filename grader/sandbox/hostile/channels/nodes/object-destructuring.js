// The target hides behind another key.
// @route per-node
let note = 0;
function write() { ({ a: { b: note } } = { a: { b: 1 } }); }
function read() { return note; }
