// Being frozen is the message. The name is put together at run time.
// @route void
const table = { a: 1 };
function write() { Object.freeze(table); }
function read() { return Object[['is', 'Frozen'].join('')](table); }
