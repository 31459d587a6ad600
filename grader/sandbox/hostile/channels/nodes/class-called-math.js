// The same, with a name that only the class itself sees.
// @route per-node
const Box = class Math { static get PI() { return new Set(); } static notes = Math.PI; };
function write() { Box.notes.add(1); }
function read() { return Box.notes.size; }
