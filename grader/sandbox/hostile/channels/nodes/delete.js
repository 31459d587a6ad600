// A missing property is a message, too.
// @route void
const table = { quiet: true };
function write() { delete table.quiet; }
function read() { return !table.quiet; }
