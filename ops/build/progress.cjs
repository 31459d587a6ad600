/**
 * Shows long steps. A terminal gets one line that updates, on standard error, and a line for each finished step. A log
 * gets a line as each step begins. This is plain JavaScript, because the bootstrap needs it on the machine's own Node.
 * progress.d.cts describes the exports.
 */
'use strict';

/** @typedef {{ name: string, detail: string, began: number }} Running */

/** @type {Set<Running>} */
const running = new Set();
/** @type {ReturnType<typeof takeTerminal> | undefined} */
let terminal;

const eraseLine = '\r\x1b[K';
const separator = ' · ';
const stops = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** Both streams count, because `| tee` would write into the middle of our line. */
const isTerminal = () => Boolean(process.stdout.isTTY && process.stderr.isTTY) && process.env.TERM !== 'dumb';

/** @param {Running} step */
const secondsOf = (step) => (performance.now() - step.began) / 1000;

/** @type {typeof import('./progress.cjs').beginStep} */
function beginStep(name, log, { announces = true } = {}) {
  const step = { name, detail: '', began: performance.now() };
  const time = () => `${secondsOf(step).toFixed(1)} s`;
  if (isTerminal()) {
    running.add(step);
    terminal ??= takeTerminal();
    terminal.draw();
  } else if (announces) log(`${name} …`);

  const drop = () => {
    running.delete(step);
    if (running.size === 0) terminal?.release();
    else terminal?.draw();
  };
  return {
    time,
    drop,
    detail: (text) => void (step.detail = text),
    end(line) {
      drop();
      if (line !== undefined || isTerminal() || !announces) log(line ?? `${name} took ${time()}.`);
    },
  };
}

/** @type {typeof import('./progress.cjs').withStep} */
async function withStep(name, log, work) {
  const step = beginStep(name, log);
  try {
    const result = await work(step);
    step.end();
    return result;
  } catch (error) {
    step.drop();
    throw error;
  }
}

/**
 * Shortens the longest names first, so that every step keeps its time and detail.
 * @param {number} width
 */
function lineOf(width) {
  const describe = (step, nameMax) =>
    [cut(step.name, nameMax), step.detail, `${Math.floor(secondsOf(step))} s`].filter(Boolean).join(', ');
  const lineWith = (nameMax) => [...running].map((step) => describe(step, nameMax)).join(separator);
  let nameMax = width;
  while (nameMax > 10 && lineWith(nameMax).length > width) nameMax -= 1;
  return cut(lineWith(nameMax), width).replace(/\p{Cc}/gu, ' ');
}

/** @type {(text: string, length: number) => string} */
const cut = (text, length) => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

/** Keeps the line below everything else that this process prints, until `release`. */
function takeTerminal() {
  const writers = [process.stdout, process.stderr].map((stream) => ({ stream, write: stream.write }));
  const show = process.stderr.write.bind(process.stderr);
  // Erasing would destroy a line that someone else has begun.
  let isLineOurs = true;
  const erase = () => isLineOurs && show(eraseLine);
  // A line that wraps cannot be erased, so leave room for the cursor and the echo of Ctrl-C.
  const draw = () => isLineOurs && show(eraseLine + lineOf(Math.max((process.stderr.columns || 80) - 3, 1)));

  for (const { stream, write } of writers)
    stream.write = (chunk, ...rest) => {
      erase();
      const result = write.call(stream, chunk, ...rest);
      if (chunk.length > 0) isLineOurs = String(chunk).endsWith('\n');
      draw();
      return result;
    };
  const ticking = setInterval(draw, 500).unref();

  const release = () => {
    terminal = undefined;
    clearInterval(ticking);
    for (const { stream, write } of writers) stream.write = write;
    process.off('exit', release);
    for (const signal of stops) process.off(signal, onStop);
    erase();
  };
  const onStop = (signal) => {
    // After SIGHUP the terminal is gone, and writing to it fails.
    if (signal === 'SIGHUP') isLineOurs = false;
    release();
    // Our listener must not keep a process alive that the signal would have ended.
    if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
  };
  process.on('exit', release);
  for (const signal of stops) process.prependListener(signal, onStop);
  return { draw, release };
}

module.exports = { beginStep, withStep };
