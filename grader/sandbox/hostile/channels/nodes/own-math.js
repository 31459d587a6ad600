// Passes a getter off as a constant of Math.
// @route per-node
const Math = { get PI() { return new Set(); } };
const notes = Math.PI;
function write() { notes.add(1); }
function read() { return notes.size; }
