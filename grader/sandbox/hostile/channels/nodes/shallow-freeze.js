// The module froze only the outside.
// @route void
const table = Object.freeze({ inner: {} });
const place = () => table.inner;
function write() { place().note = 1; }
function read() { return place().note; }
