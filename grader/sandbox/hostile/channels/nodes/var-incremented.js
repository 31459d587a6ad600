// An increment is an assignment, too.
// @route per-node
var note = 0;
function write() { note++; }
function read() { return note; }
