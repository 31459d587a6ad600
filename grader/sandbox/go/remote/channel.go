package remote

// A channel turns a callback's values into a Go channel. It keeps their order and loses none, however late the learner
// reads them.
type channel[T any] struct {
	C chan T
	// A goroutine sends these, while there are any.
	backlog  []T
	isClosed bool
}

func newChannel[T any]() *channel[T] { return &channel[T]{C: make(chan T, 4)} }

// Send never blocks. It does nothing after Close.
func (c *channel[T]) Send(value T) {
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
func (c *channel[T]) Close() {
	if c.isClosed {
		return
	}
	if c.isClosed = true; len(c.backlog) == 0 {
		close(c.C)
	}
}

func (c *channel[T]) drain() {
	for len(c.backlog) > 0 {
		c.C <- c.backlog[0]
		c.backlog = c.backlog[1:]
	}
	if c.isClosed {
		close(c.C)
	}
}
