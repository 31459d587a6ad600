/** Where the files in ../runtime hook into Go's own runtime. Another Go release needs each of these checked by hand. */

export const goVersion = '1.26';

/** Its message is a sentence for the operator. */
export class UnfitGo extends Error {}

/** `find` must occur exactly once in its file. No hook adds a line, so Go's own line numbers hold. */
interface Hook {
  find: string;
  replace: string;
}

const after = (find: string, statement: string): Hook => ({ find, replace: `${find} ${statement};` });

export const hooks: Readonly<Record<string, readonly Hook[]>> = {
  'lock_wasip1.go': [after('func beforeIdle(int64, int64) (*g, bool) {', 'if true { return dojoIdle() }')],
  'mem_wasm.go': [
    after('func sbrk(n uintptr) unsafe.Pointer {', 'dojoReuse(bloc + memRound(n))'),
    after('if size < 0 {', 'dojoStarved()'),
  ],
  'os_wasip1.go': [
    after('func nanotime1() int64 {', 'if true { return dojoNanos }'),
    after('func walltime1() (sec int64, nsec int32) {', 'if true { return dojoWall() }'),
  ],
  'panic.go': [
    after('func throw(s string) {', 'dojoFatal(s)'),
    after('func fatal(s string) {', 'dojoFatal(s)'),
    { find: '\tfatalpanic(&p)', replace: '\tdojoPanic(&p)' },
  ],
  'proc.go': [after('func doInit1(t *initTask) {', 'if dojoDefer(t) { return }')],
  'runtime.go': [after('func syscall_Exit(code int) {', 'dojoFatal("the program exited, as log.Fatal makes it do")')],
  'select.go': [{ find: 'j := cheaprandn(', replace: 'j := dojoChoose(' }],
  'stack.go': [after('if newsize > maxstacksize || newsize > maxstackceiling {', 'dojoOverflow(gp)')],
  'time.go': [
    after('type timer struct {', 'dojoHastyLine int32'),
    { find: 'gp.sleepWhen = when', replace: 'gp.sleepWhen = when; dojoNoteTimer(t, when)' },
    { find: 't.trace("new")', replace: 't.trace("new"); dojoNoteTimer(&t.timer, when)' },
    after('func resetTimer(t *timeTimer, when, period int64) bool {', 'dojoNoteTimer(&t.timer, when)'),
    after(
      'func (ts *timers) check(now int64, bubble *synctestBubble) (rnow, pollUntil int64, ran bool) {',
      'if dojoTimersHeld { return now, 0, false }',
    ),
    after('func (t *timer) maybeRunChan(c *hchan) {', 'if dojoTimersHeld && t.when > dojoReadable { return }'),
  ],
};

/** `release` is as Go prints it: `go1.26.3`. */
export function requireVersion(release: string): void {
  if (!new RegExp(`^go${goVersion.replace('.', '\\.')}(?!\\d)`).test(release))
    throw new UnfitGo(`This is ${release || 'a very old Go'}, but the judge fits only the runtime of Go ${goVersion}.`);
}

export const unfitRuntime = (release: string, detail: string): UnfitGo =>
  new UnfitGo(`The judge’s hooks do not fit the runtime of this ${release}: ${detail}.`);

/** Returns one of the runtime's files with its hooks in. */
export function hooked(release: string, file: string, text: string): string {
  return (hooks[file] ?? []).reduce((done, { find, replace }) => {
    const parts = done.split(find);
    if (parts.length !== 2) throw unfitRuntime(release, `${file} does not have “${find.trim()}” exactly once`);
    return parts.join(replace);
  }, text);
}
