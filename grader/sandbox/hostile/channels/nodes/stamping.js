// A base constructor has a private field put on a frozen object.
// @route per-node
const table = {};
class Base { constructor(target) { return target; } }
class Stamp extends Base { #note = 1; static on(target) { return #note in target; } }
function write() { new Stamp(table); }
function read() { return Stamp.on(table); }
