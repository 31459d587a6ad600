// So does a DisposableStack.
// @isolate unused
function tell() {
  const stack = new DisposableStack();
  stack.defer(() => {});
  stack.dispose();
}
