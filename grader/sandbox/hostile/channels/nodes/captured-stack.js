// The stack setter writes to a hidden slot. The name is put together at run time.
// @route void
const table = {};
function write() { Error[['capture', 'StackTrace'].join('')](table); table.stack = 'note'; }
function read() { return table.stack === 'note'; }
