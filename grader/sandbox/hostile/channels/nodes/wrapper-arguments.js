// At the top, arguments belongs to the wrapper.
// @route per-node
const place = () => arguments;
function write() { place().note = 1; }
function read() { return place().note; }
