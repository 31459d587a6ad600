// A spread runs a getter before anything is frozen.
// @route per-node
const box = { ...{ get notes() { return new Set(); } } };
function write() { box.notes.add(1); }
function read() { return box.notes.size; }
