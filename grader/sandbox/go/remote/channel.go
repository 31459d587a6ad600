package remote

import "context"

// A Channel turns a callback's values into a Go channel. It keeps their order and loses none, however late the learner
// reads them.
type Channel[T any] struct {
	C chan T
	// A goroutine sends these, while there are any.
	backlog  []T
	isClosed bool
}

// NewChannel returns an open channel.
func NewChannel[T any]() *Channel[T] { return &Channel[T]{C: make(chan T, 4)} }

// Send never blocks. It does nothing after Close.
func (c *Channel[T]) Send(value T) {
	if c.isClosed {
		return
	}
	if len(c.backlog) == 0 && len(c.C) < cap(c.C) {
		c.C <- value
	} else if c.backlog = append(c.backlog, value); len(c.backlog) == 1 {
		go c.drain()
	}
}

// Close closes C once all values have been sent. It may be called again.
func (c *Channel[T]) Close() {
	if c.isClosed {
		return
	}
	if c.isClosed = true; len(c.backlog) == 0 {
		close(c.C)
	}
}

func (c *Channel[T]) drain() {
	for len(c.backlog) > 0 {
		c.C <- c.backlog[0]
		c.backlog = c.backlog[1:]
	}
	if c.isClosed {
		close(c.C)
	}
}

// Stream calls a function that takes a listener after the given arguments, and returns a handle with cancel. The
// channel closes after the last value, or once ctx is done.
func Stream[T any](ctx context.Context, isLast func(T) bool, holder Holder, name string, given ...any) <-chan T {
	values := NewChannel[T]()
	if ctx.Err() != nil {
		values.Close()
		return values.C
	}
	var forget func() bool
	listener := Listen(func(value T) {
		if values.Send(value); isLast(value) {
			forget()
			values.Close()
		}
	})
	handle := Tell(holder, name, append(given, listener)...)
	forget = context.AfterFunc(ctx, func() {
		Tell(handle, "cancel")
		values.Close()
	})
	return values.C
}
