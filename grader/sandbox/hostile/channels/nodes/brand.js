// The same with the brand of a private method.
// @route per-node
const table = {};
class Base { constructor(target) { return target; } }
class Brand extends Base { #mark() {} static on(target) { return #mark in target; } }
function write() { new Brand(table); }
function read() { return Brand.on(table); }
