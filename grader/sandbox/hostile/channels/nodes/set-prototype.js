// Writes without adding a property.
// @route void
const table = {};
function write() { Object.setPrototypeOf(table, { note: 1 }); }
function read() { return table.note; }
