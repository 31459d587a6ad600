// A subclass of Array takes the slow path itself, and leaves the protector whole.
// @isolate kept
class List extends Array {}
function tell() {
  new List().map((one) => one);
}
