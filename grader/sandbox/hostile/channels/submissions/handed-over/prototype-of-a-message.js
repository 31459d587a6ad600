// Stamps the prototype. The next one checks that it gets its own realm’s.
// @isolate kept
class Base { constructor(target) { return target; } }
class Stamp extends Base { #note; static on(target) { return #note in target; } }
function tell({ message }) {
  new Stamp(Object.getPrototypeOf(message));
}
// @next
function hear({ message }) {
  return Object.getPrototypeOf(message) !== Object.prototype;
}
