/** Where the files in ../runtime hook into Go's own runtime. Another Go release needs each of these checked by hand. */
import { mismatch } from '#contract/installation/insides.ts';

/** The release that we recommend, and fetch through another Go. The Dockerfile and the workflow repeat it. */
export const goRelease = '1.26.6';
/** The language's version. Its other patch releases serve too, if every hook fits. */
export const goVersion = goRelease.replace(/\.\d+$/, '');

/** Its message is a sentence for the operator. */
export class UnfitGo extends Error {}

/** `find` must occur exactly once in its file. No hook adds a line, so Go's own line numbers hold. */
interface Hook {
  find: string;
  replace: string;
}

const after = (find: string, statement: string): Hook => ({ find, replace: `${find} ${statement};` });
const followed = (find: string, statement: string): Hook => ({ find, replace: `${find}; ${statement}` });
/** Empties a function. The linker then drops all that only it called, which shortens every build. */
const skipped = (find: string, result = ''): Hook => after(find, `if true { return ${result} }`);
const inlined = (name: string): Hook => ({ find: `//go:noinline\nfunc ${name}(`, replace: `//\nfunc ${name}(` });

const contend = 'runtime.DojoContend(sys.GetCallerPC())';

/** By their files' paths in Go's `src`. */
export const hooks: Readonly<Record<string, readonly Hook[]>> = {
  // On one thread these are plain reads and writes, and a call costs far more.
  'internal/runtime/atomic/atomic_wasm.go': [
    ...['Load', 'Load8', 'Load64', 'Loadp', 'LoadAcq', 'Loadint64', 'Loaduintptr'].map(inlined),
    ...['Store', 'Store8', 'Store64', 'StoreRel', 'Storeint64'].map(inlined),
    ...['Cas', 'Cas64', 'CasRel', 'Casuintptr', 'Xadd', 'Xadd64', 'Xaddint32', 'Xaddint64'].map(inlined),
  ],
  'runtime/chan.go': [
    after(
      'func chansend(c *hchan, ep unsafe.Pointer, block bool, callerpc uintptr) bool {',
      'if block { DojoContend(callerpc) }',
    ),
    followed('elemsize uint16', 'dojoWasRead bool'),
    after('func send(c *hchan, sg *sudog, ep unsafe.Pointer, unlockf func(), skip int) {', 'c.dojoWasRead = true'),
    after('func recv(c *hchan, sg *sudog, ep unsafe.Pointer, unlockf func(), skip int) {', 'c.dojoWasRead = true'),
  ],
  'runtime/lock_wasip1.go': [after('func beforeIdle(int64, int64) (*g, bool) {', 'if true { return dojoIdle() }')],
  // Every life restores the allocator's tables, so they are sized for 512 MiB instead of 4 GiB, and packed closely.
  'runtime/malloc.go': [
    { find: '\theapAddrBits = ', replace: '\theapAddrBits = 29 // ' },
    { find: 'maxAlloc = (1 << heapAddrBits)', replace: 'maxAlloc = (1 << 32)' },
    { find: 'persistentChunkSize = 256 << 10', replace: 'persistentChunkSize = 128 << 10' },
    { find: 'if mp != nil && mp.p != 0 {', replace: 'if false {' },
  ],
  'runtime/mheap.go': [{ find: 'n := 64 * 1024 / goarch.PtrSize', replace: 'n := pageSize / goarch.PtrSize' }],
  'runtime/mem_sbrk.go': [{ find: 'alignUp(p, physPageSize)', replace: 'alignUp(p, pageSize)' }],
  'runtime/mem_wasm.go': [
    { find: '(bl + n - blocMax) / physPageSize', replace: 'divRoundUp(bl+n-blocMax, physPageSize)' },
    after('func sbrk(n uintptr) unsafe.Pointer {', 'dojoReuse(bloc + memRound(n))'),
    after('if size < 0 {', 'dojoStarved()'),
  ],
  'runtime/metrics.go': [skipped('func godebug_registerMetric(name string, read func() uint64) {')],
  'runtime/os_wasip1.go': [
    after('func nanotime1() int64 {', 'if true { return dojoNanos }'),
    after('func walltime1() (sec int64, nsec int32) {', 'if true { return dojoWall() }'),
  ],
  'runtime/panic.go': [
    after('func throw(s string) {', 'dojoFatal(s)'),
    after('func fatal(s string) {', 'dojoFatal(s)'),
    { find: '\tfatalpanic(&p)', replace: '\tdojoPanic(&p)' },
    // Only `throw` and `fatal` call it, once they have ended the life.
    skipped('func fatalthrow(t throwType) {'),
  ],
  'runtime/proc.go': [
    after('func doInit1(t *initTask) {', 'if dojoDefer(t) { return }'),
    followed('mp.waitunlockf = unlockf', 'gp.waitsince = dojoNanos'),
    after('func runqput(pp *p, gp *g, next bool) {', 'if dojoQueue(gp) { return }'),
    after('func runqget(pp *p) (gp *g, inheritTime bool) {', 'if gp = dojoDequeue(); gp != nil { return gp, false }'),
    { find: 'if stksize != uintptr(', replace: 'if !dojoKeepsStack(gp) && stksize != uintptr(' },
    { find: '&& gp.stack.hi-gp.stack.lo != ', replace: '&& !dojoKeepsStack(gp) && gp.stack.hi-gp.stack.lo != ' },
    // There is no other thread to wake or to steal from, and nobody reads the scheduler's statistics.
    skipped('func wakep() {'),
    { find: 'if mp.spinning || 2*sched.nmspinning.Load() < gomaxprocs-sched.npidle.Load() {', replace: 'if false {' },
    { find: 'if !gp.tracking {', replace: 'if true {' },
  ],
  'runtime/runtime.go': [
    after('func syscall_Exit(code int) {', 'dojoFatal("the program exited, as log.Fatal makes it do")'),
  ],
  'runtime/select.go': [
    { find: 'j := cheaprandn(', replace: 'j := dojoChoose(' },
    after('nsends, nrecvs int, block bool) (int, bool) {', 'if block && nsends > 0 { DojoContend(sys.GetCallerPC()) }'),
  ],
  'runtime/stack.go': [after('if newsize > maxstacksize || newsize > maxstackceiling {', 'dojoOverflow(gp)')],
  'runtime/time.go': [
    after('type timer struct {', 'dojoHastyLine int32; dojoSpentFor uint64'),
    // A life's first timer would set up the poller, which has nothing to wait for.
    { find: 'if netpollInited.Load() == 0 {', replace: 'if false {' },
    after('func stopTimer(t *timeTimer) bool {', 'if true { return dojoStopTimer(&t.timer) }'),
    followed('gp.sleepWhen = when', 'dojoNoteTimer(t, when)'),
    followed('t.trace("new")', 'dojoNoteTimer(&t.timer, when)'),
    after('func resetTimer(t *timeTimer, when, period int64) bool {', 'dojoNoteTimer(&t.timer, when)'),
    after(
      'func (ts *timers) check(now int64, bubble *synctestBubble) (rnow, pollUntil int64, ran bool) {',
      'if dojoTimersHeld { return now, 0, false }',
    ),
    after('func (t *timer) maybeRunChan(c *hchan) {', 'if dojoTimersHeld && t.when > dojoReadable { return }'),
  ],
  // No program can start Go's tracer.
  'runtime/traceruntime.go': [
    skipped('func traceEnabled() bool {', 'false'),
    skipped('func traceAllocFreeEnabled() bool {', 'false'),
    skipped('func traceShuttingDown() bool {', 'false'),
    skipped('func (tl traceLocker) ok() bool {', 'false'),
  ],
  // A mutex remembers where it was locked, for ../runtime/dojo_deadlock.go.
  'sync/mutex.go': [
    after('import (', '"internal/runtime/sys"; "runtime"'),
    after('func (m *Mutex) Lock() {', contend),
    followed('mu isync.Mutex', 'dojoLockedAt uintptr'),
    followed('m.mu.Lock()', 'm.dojoLockedAt = sys.GetCallerPC()'),
    after('func (m *Mutex) Unlock() {', 'm.dojoLockedAt = 0'),
  ],
  'sync/rwmutex.go': [
    after('import (', '"internal/runtime/sys"; "runtime"'),
    after('func (rw *RWMutex) Lock() {', contend),
    after('func (rw *RWMutex) RLock() {', contend),
  ],
};

/** `release` is as Go prints it: `go1.26.3`. */
export function requireVersion(release: string): void {
  if (!new RegExp(`^go${goVersion.replace('.', '\\.')}(?!\\d)`).test(release))
    throw new UnfitGo(mismatch('Go', `version ${goVersion}`, release || 'a very old one'));
}

export const unfitRuntime = (release: string, expected: string, found: string): UnfitGo =>
  new UnfitGo(mismatch(release, expected, found));

/** Returns one of the runtime's files with its hooks in. */
export function hooked(release: string, file: string, text: string): string {
  return (hooks[file] ?? []).reduce((done, { find, replace }) => {
    const parts = done.split(find);
    if (parts.length !== 2)
      throw unfitRuntime(
        release,
        `“${find.trim().replaceAll('\n', ' ')}” once in ${file}`,
        `it ${parts.length - 1} times`,
      );
    return parts.join(replace);
  }, text);
}
