// A call at the top leaves a variable that no freezing reaches.
// @route per-node
const count = ((n) => (by) => (n += by))(0);
function write() { count(1); }
function read() { return count(0); }
