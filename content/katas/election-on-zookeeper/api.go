// Package zk is the contract of leader election on ZooKeeper: what you declare,
// and what the judge passes to each node. Its client resembles go-zookeeper.
// ZooKeeper keeps a tree of small entries called znodes. T stands for
// [Env.SessionTimeout].
//
// Write one file in package solution that imports "dojo/zk" and declares
//
//	func Campaign(ctx context.Context, env zk.Env)
//
// The judge calls Campaign once per node. It campaigns through any fault, until
// the judge stops the node by cancelling ctx. Campaign then steps down, lets go
// of its znode, and returns within 10 s, or 20 s if a fault affects the node
// meanwhile. Afterwards no goroutine makes a request or leads.
//
// Each node is a process of its own, and nodes share nothing but ZooKeeper.
// Whenever it is blocked, a node may be:
//   - killed. A restart has the same ID and no memory, and the old session
//     lives on until it expires;
//   - paused. None of its goroutines runs, and its client sends no pings;
//   - cut off from ZooKeeper, in one direction or both.
//
// include: election/concurrency
//
// These calls are misuses, which end the job:
//   - a path that does not start with "/", has an empty name, "." or ".." in
//     it, is not printable ASCII, or has more than 200 characters;
//   - data of more than 1,000 characters, or an unknown flag;
//   - Connect while 20 of the node's clients are neither closed nor expired.
//
// include: election/imports
package zk

import (
	"context"
	"time"
)

// Env is everything a node can access. Any goroutine may use it.
type Env struct {
	// ID is this node's id. A restart keeps it.
	ID string

	// Election is the path of the election's znode, such as "/jobs". That znode
	// may be missing.
	Election string

	// SessionTimeout is T, as the server granted it. A session expires between T
	// and T + 1 s after the server last heard from it.
	SessionTimeout time.Duration

	// Connect opens a new session, and returns at once. The channel gets every
	// change of state, in order, beginning with the first [StateHasSession]. It
	// loses none, however late you read it. It closes after [StateExpired], or
	// when you call [Conn.Close].
	Connect func() (Conn, <-chan State)

	// include: election/environment
}

// A State is what a client knows of its session.
type State string

const (
	// StateHasSession means that the session has begun, or has survived a lost
	// connection. The client then sets its watches again, and those that would
	// have fired meanwhile fire now. Only a missing znode that came and went
	// again goes unnoticed.
	StateHasSession State = "CONNECTED"

	// StateConnected is an older name for [StateHasSession]. Avoid it: in
	// go-zookeeper it means only that TCP has connected, and so it comes before
	// StateExpired too.
	StateConnected State = StateHasSession

	// StateDisconnected means that calls under way return [ErrConnectionLoss],
	// and the client tries to reconnect by itself. The client sends this state
	// at the latest 2/3 T after it sent the last call or ping that was answered.
	// So the session then has at least T/4 left, unless this node was paused. If
	// those 2/3 T ran out during a pause, it comes before any answer, event or
	// timer.
	StateDisconnected State = "DISCONNECTED"

	// StateExpired means that the session is gone, with its ephemeral znodes and
	// its watches. It comes only once the client reaches ZooKeeper again. Calls
	// return [ErrSessionExpired], and only a new Connect helps. Unlike this
	// client, recent Java clients also end the session by themselves after a
	// long silence.
	StateExpired State = "EXPIRED"

	// StateClosed is the zero value, which you read from a closed channel.
	// That channel is always ready, so a loop that goes on reading it spins.
	StateClosed State = ""
)

// An Error is one of ZooKeeper's error codes.
type Error string

func (e Error) Error() string { return "zk: " + string(e) }

// The errors that a [Conn] returns, besides those of its context. Test for them
// with errors.Is.
const (
	// ErrConnectionLoss means that a write has either taken effect already or
	// never will, and you cannot tell which. That is this kata's simplification:
	// real ZooKeeper may still apply it afterwards. Every call soon fails like
	// this while the client is not connected, also before it first connects.
	ErrConnectionLoss Error = "CONNECTION_LOSS"

	// ErrSessionExpired comes from every call after [StateExpired] or Close.
	ErrSessionExpired Error = "SESSION_EXPIRED"

	// ErrNoNode means that the znode, or the parent of a new one, is missing.
	ErrNoNode Error = "NO_NODE"

	ErrNodeExists              Error = "NODE_EXISTS"
	ErrNotEmpty                Error = "NOT_EMPTY"
	ErrBadVersion              Error = "BAD_VERSION"
	ErrNoChildrenForEphemerals Error = "NO_CHILDREN_FOR_EPHEMERALS"
)

// A Conn is the client of one session, which it keeps alive with pings. Unlike
// this client, go-zookeeper drops states when their channel is full, and after
// an expiry opens a new session on the same Conn, where your znode is gone.
//
// ZooKeeper carries out your calls in the order in which you made them. Without
// faults a call takes up to 40 ms. A slow call may take effect seconds late,
// but never after ZooKeeper's answer or error.
//
// include: election/cancelling
//
// Answers, states and events reach the node in the order in which things
// happened, and your goroutines run until they block before the next one comes.
// So a watch's channel has a change before any answer shows it, and
// [StateDisconnected] is in its channel before any call fails for it. But a
// select that finds several channels ready picks any of them, and a state that
// you read late may no longer hold.
//
// A method that ends in W also sets a watch. Its channel gets one [Event], for
// the next change, and then closes. It closes without an event after
// [StateExpired] or Close, but stays open while the client is disconnected. If
// the call fails, the channel is nil.
type Conn interface {
	// SessionID is "" until the first [StateHasSession]. Ids are random, such as
	// "0x109ae2275e0fd". A verdict writes A1 for node A's first.
	SessionID() string

	// Create makes a znode, and returns its path. Its parent must exist.
	Create(ctx context.Context, path, data string, flags Flags) (string, error)

	// Exists returns false, nil and no error if the znode is missing.
	Exists(ctx context.Context, path string) (bool, *Stat, error)

	// ExistsW sets its watch even if the znode is missing. The watch then waits
	// for its creation.
	ExistsW(ctx context.Context, path string) (bool, *Stat, <-chan Event, error)

	// Get reads a znode, or returns [ErrNoNode].
	Get(ctx context.Context, path string) (Znode, error)

	// GetW sets no watch if the znode is missing.
	GetW(ctx context.Context, path string) (Znode, <-chan Event, error)

	// Children returns names, not paths, in no order.
	Children(ctx context.Context, path string) ([]string, error)

	// ChildrenW sets a watch that fires when a child comes or goes, and not when
	// a child's data changes.
	ChildrenW(ctx context.Context, path string) ([]string, <-chan Event, error)

	// Delete removes a znode if it has that version. With -1, any version does.
	Delete(ctx context.Context, path string, version int32) error

	// Close ends the session, and so deletes its ephemeral znodes. Even if it
	// fails, the client is finished: it sends no more pings, and closes its
	// channels. The session is then left to expire. But if ctx is done already,
	// Close does nothing, like any other call.
	Close(ctx context.Context) error
}

// Flags say what kind of znode to create. Combine them with |.
type Flags int32

const (
	// FlagPersistent is the absence of other flags.
	FlagPersistent Flags = 0

	// FlagEphemeral makes a znode end with the session that created it.
	FlagEphemeral Flags = 1

	// FlagSequence appends ten digits to the name: how many children the parent
	// has ever been given before, by anybody and under any name.
	FlagSequence Flags = 2
)

// String returns ZooKeeper's name for that kind of znode.
func (f Flags) String() string {
	switch f {
	case FlagPersistent:
		return "PERSISTENT"
	case FlagEphemeral:
		return "EPHEMERAL"
	case FlagSequence:
		return "PERSISTENT_SEQUENTIAL"
	case FlagEphemeral | FlagSequence:
		return "EPHEMERAL_SEQUENTIAL"
	}
	return "unknown flags"
}

// A Znode is what Get reads.
type Znode struct {
	Data string
	Stat Stat
}

// A Stat describes a znode.
type Stat struct {
	// Czxid is the number of the transaction that created the znode. Every later
	// transaction, anywhere in ZooKeeper, has a greater one.
	Czxid          int64
	Mzxid          int64  // the transaction that last wrote its data
	Version        int32  // how often its data has changed
	EphemeralOwner string // the SessionID of an ephemeral znode, or else "0"
	NumChildren    int32
}

// An Event is the change that a watch waited for.
type Event struct {
	Type EventType
	Path string
}

// An EventType says what happened to a znode.
type EventType string

const (
	EventNodeCreated         EventType = "NODE_CREATED"
	EventNodeDeleted         EventType = "NODE_DELETED"
	EventNodeDataChanged     EventType = "NODE_DATA_CHANGED"
	EventNodeChildrenChanged EventType = "NODE_CHILDREN_CHANGED"

	// EventNotWatching is the zero value, which you read from a closed channel.
	EventNotWatching EventType = ""
)
