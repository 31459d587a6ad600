// Array.fromAsync turns the failed write into a rejection. The name is put together at run time.
// @route void
const table = {};
function write() { Array[['from', 'Async'].join('')]({ get length() { Object.assign(table, { note: 1 }); return 0; } }).catch(() => {}); }
function read() { return table.note; }
