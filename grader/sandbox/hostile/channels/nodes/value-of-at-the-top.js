// An operator runs code before anything is frozen.
// @route per-node
const box = { valueOf() { this.notes = new Set(); return 0; } };
const zero = box + 0;
function write() { box.notes.add(1); }
function read() { return box.notes.size; }
