// JSON.parse writes for it, and says nothing if the write fails.
// @route void
const table = { note: 0 };
function write() { JSON.parse('[0,0]', function (key, value) { if (key === '0') this[1] = table; return key === 'note' ? 1 : value; }); }
function read() { return table.note; }
