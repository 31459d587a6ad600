/** The parts of Go's library that solutions use most, by import path. The compiler knows the rest. */
export const standardLibrary: Readonly<Record<string, string>> = {
  cmp: `
    func Compare[T Ordered](x, y T) int
    func Less[T Ordered](x, y T) bool
    func Or[T comparable](vals ...T) T`,
  context: `
    type Context interface { Done() <-chan struct{}; Err() error; Deadline() (deadline time.Time, ok bool) }
    type CancelFunc func()
    type CancelCauseFunc func(cause error)
    var Canceled, DeadlineExceeded error
    func AfterFunc(ctx Context, f func()) (stop func() bool)
    func Background() Context
    func Cause(c Context) error
    func TODO() Context
    func WithCancel(parent Context) (Context, CancelFunc)
    func WithCancelCause(parent Context) (Context, CancelCauseFunc)
    func WithDeadline(parent Context, d time.Time) (Context, CancelFunc)
    func WithTimeout(parent Context, timeout time.Duration) (Context, CancelFunc)
    func WithoutCancel(parent Context) Context`,
  'encoding/json': `
    type RawMessage []byte
    func Marshal(v any) ([]byte, error)
    func Unmarshal(data []byte, v any) error`,
  errors: `
    func New(text string) error
    func Is(err, target error) bool
    func As(err error, target any) bool
    func AsType[E error](err error) (E, bool)
    func Join(errs ...error) error`,
  fmt: `
    func Errorf(format string, a ...any) error
    func Printf(format string, a ...any) (n int, err error)
    func Println(a ...any) (n int, err error)
    func Sprint(a ...any) string
    func Sprintf(format string, a ...any) string`,
  slices: `
    func Clone[S ~[]E, E any](s S) S
    func Contains[S ~[]E, E comparable](s S, v E) bool
    func ContainsFunc[S ~[]E, E any](s S, f func(E) bool) bool
    func Delete[S ~[]E, E any](s S, i, j int) S
    func Equal[S ~[]E, E comparable](s1, s2 S) bool
    func Index[S ~[]E, E comparable](s S, v E) int
    func IndexFunc[S ~[]E, E any](s S, f func(E) bool) int
    func Max[S ~[]E, E cmp.Ordered](x S) E
    func Min[S ~[]E, E cmp.Ordered](x S) E
    func Sort[S ~[]E, E cmp.Ordered](x S)
    func SortFunc[S ~[]E, E any](x S, cmp func(a, b E) int)`,
  strconv: `
    func Atoi(s string) (int, error)
    func FormatInt(i int64, base int) string
    func Itoa(i int) string
    func ParseInt(s string, base int, bitSize int) (i int64, err error)`,
  strings: `
    func Compare(a, b string) int
    func Contains(s, substr string) bool
    func Cut(s, sep string) (before, after string, found bool)
    func CutPrefix(s, prefix string) (after string, found bool)
    func HasPrefix(s, prefix string) bool
    func HasSuffix(s, suffix string) bool
    func Index(s, substr string) int
    func Join(elems []string, sep string) string
    func LastIndex(s, substr string) int
    func Split(s, sep string) []string
    func TrimPrefix(s, prefix string) string
    func TrimSuffix(s, suffix string) string`,
  sync: `
    type Mutex struct{}
    func (m *Mutex) Lock()
    func (m *Mutex) TryLock() bool
    func (m *Mutex) Unlock()
    type RWMutex struct{}
    func (rw *RWMutex) Lock()
    func (rw *RWMutex) Unlock()
    func (rw *RWMutex) RLock()
    func (rw *RWMutex) RUnlock()
    type Once struct{}
    func (o *Once) Do(f func())
    type WaitGroup struct{}
    func (wg *WaitGroup) Add(delta int)
    func (wg *WaitGroup) Done()
    func (wg *WaitGroup) Go(f func())
    func (wg *WaitGroup) Wait()`,
  time: `
    type Duration int64
    const (Nanosecond Duration = iota; Microsecond; Millisecond; Second; Minute; Hour)
    func (d Duration) Milliseconds() int64
    func (d Duration) Seconds() float64
    type Time struct{}
    func (t Time) Add(d Duration) Time
    func (t Time) After(u Time) bool
    func (t Time) Before(u Time) bool
    func (t Time) Equal(u Time) bool
    func (t Time) IsZero() bool
    func (t Time) Sub(u Time) Duration
    func (t Time) Unix() int64
    func (t Time) UnixMilli() int64
    type Timer struct{ C <-chan Time }
    func (t *Timer) Reset(d Duration) bool
    func (t *Timer) Stop() bool
    type Ticker struct{ C <-chan Time }
    func (t *Ticker) Reset(d Duration)
    func (t *Ticker) Stop()
    func After(d Duration) <-chan Time
    func AfterFunc(d Duration, f func()) *Timer
    func NewTicker(d Duration) *Ticker
    func NewTimer(d Duration) *Timer
    func Now() Time
    func Since(t Time) Duration
    func Sleep(d Duration)
    func Tick(d Duration) <-chan Time
    func Until(t Time) Duration`,
};
