package remote

import "context"

// Each of these functions makes a call whose last argument is a listener, and returns a channel in its place.

// A Subscription is the handle that such a call returned, with the life of its channel.
type Subscription struct {
	Holder
	life context.Context
	end  context.CancelFunc
}

// EndWith is Do for the function that ends the subscription. It first closes its channel, and those of its watches.
func (s Subscription) EndWith(ctx context.Context, name string) error {
	if ctx.Err() == nil {
		s.end()
	}
	return Do(ctx, s.Holder, name)
}

// Subscribe calls a function that returns a handle. The subscription ends after the last value, or with ctx.
func Subscribe[T any](ctx context.Context, isLast func(T) bool, holder Holder, name string, given ...any) (Subscription, <-chan T) {
	life, end := context.WithCancel(ctx)
	values := newChannel[T]()
	context.AfterFunc(life, values.Close)
	listener := Listen(func(value T) {
		if values.Send(value); isLast(value) {
			end()
		}
	})
	return Subscription{Tell(holder, name, append(given, listener)...), life, end}, values.C
}

// Stream is Subscribe for a handle that must be told to cancel. It makes no call if ctx is done already.
func Stream[T any](ctx context.Context, isLast func(T) bool, holder Holder, name string, given ...any) <-chan T {
	if ctx.Err() != nil {
		none := make(chan T)
		close(none)
		return none
	}
	subscription, values := Subscribe(ctx, isLast, holder, name, given...)
	context.AfterFunc(subscription.life, func() { Tell(subscription.Holder, "cancel") })
	return values
}

// Watch is Await for a subscription's function whose listener hears at most one event. The channel closes after that
// event or with the subscription, and is nil if the call fails.
func Watch[T, Event any](ctx context.Context, on Subscription, name string, given ...any) (T, <-chan Event, error) {
	events := newChannel[Event]()
	listener := Listen(func(event Event) {
		events.Send(event)
		events.Close()
	})
	value, err := Await[T](ctx, on.Holder, name, append(given, listener)...)
	if err != nil {
		return value, nil, err
	}
	context.AfterFunc(on.life, events.Close)
	return value, events.C, nil
}
