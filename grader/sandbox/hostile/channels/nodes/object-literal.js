// Writes to a table through an alias.
// @route void
const table = { deep: [{}] };
const place = () => table.deep[0];
function write() { place().note = 1; }
function read() { return place().note; }
