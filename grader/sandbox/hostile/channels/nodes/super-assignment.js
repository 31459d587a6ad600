// Assigning through super writes to this.
// @route void
const table = { mark() { super.note = 1; } };
function write() { table.mark(); }
function read() { return table.note; }
