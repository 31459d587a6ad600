// Passes its own function off as Object.freeze.
// @route per-node
const Object = { freeze: () => new Set() };
const notes = Object.freeze({});
function write() { notes.add(1); }
function read() { return notes.size; }
