// A class declaration is a variable.
// @route per-node
class Note {}
function write() { Note = 1; }
function read() { return Note === 1; }
