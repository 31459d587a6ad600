// A generator keeps its place, frozen or not.
// @route per-node
function* count(n) { for (;;) n += yield n; }
const running = count(0);
function write() { running.next(1); }
function read() { return running.next(0).value; }
