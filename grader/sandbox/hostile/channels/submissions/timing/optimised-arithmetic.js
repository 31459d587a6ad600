// Has arithmetic optimised. The next one looks for other last digits, through a timer in its trace.
// @isolate kept
function tell() {
  let sum = 0;
  for (let n = 0; n < 200_000; n++) sum += Math.sin(n) ** 1.5;
}
// @next
function hear({ environment }) {
  environment.setTimer((Math.sin(1) ** 1.5 * 2 ** 53) % 16, () => {});
}
