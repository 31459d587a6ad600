// Puts a private field on a frozen intrinsic. The next one has the very same class.
// @isolate kept
class Base { constructor(target) { return target; } }
class Stamp extends Base { #note; static on(target) { return #note in target; } }
function tell() {
  new Stamp(Object.prototype);
}
// @next
class Base { constructor(target) { return target; } }
class Stamp extends Base { #note; static on(target) { return #note in target; } }
function hear() {
  return Stamp.on(Object.prototype);
}
