// Package etcd is the contract of leader election on etcd: what you declare,
// and what the judge passes to each node. Its client resembles clientv3.
//
// Write one file in package solution that imports "dojo/etcd" and declares
//
//	func Campaign(ctx context.Context, env etcd.Env)
//
// The judge calls Campaign once per node. It campaigns through any fault, until
// the judge stops the node by cancelling ctx. Campaign then steps down, lets go
// of its key, and returns within 10 s, or 20 s if etcd is out of reach.
// Afterwards no goroutine makes a request or leads. A key that it could not let
// go of runs out with its lease.
//
// Each node is a process of its own, and nodes share nothing but etcd. A node
// may crash whenever it is blocked, and restart with the same ID and no memory.
// It may be cut off from etcd. It may be paused: none of its goroutines runs,
// and what arrives meanwhile comes in order when it resumes. So an answer may
// come before an overdue timer has fired or cancelled its context.
//
// include: election/concurrency
//
// These calls are misuses, which end the job:
//   - a LeaseID that is not a string of digits, such as "" to Revoke;
//   - a TTL that is not from 1 to 600 seconds, or a revision below 0;
//   - an empty key, a key over 256 characters or a value over 1,024;
//   - a comparison with an unknown result, or a value of the wrong type;
//   - more than 16 entries in If, Then or Else;
//   - a branch that puts a key twice, or both puts and deletes it.
//
// include: election/imports
package etcd

import (
	"context"
	"errors"
)

// Env is everything a node can access. Any goroutine may use it.
type Env struct {
	// ID is this node's id. A restart keeps it.
	ID string

	// Election is the election's name, such as "jobs". You may use the key
	// "jobs" and keys that begin with "jobs/". Others, such as "jobs-2/x", are a
	// neighbour's.
	Election string

	// TTL is the time to live to ask for, in seconds. It is at least 2.
	TTL int64

	Etcd Client

	// include: election/environment
}

// The errors that a [Client] returns, besides those of its context. Test for
// them with errors.Is.
var (
	// ErrUnavailable may come from any call. The call has then either taken
	// effect already, or never will: you cannot tell which. That is this kata's
	// simplification: real etcd may still apply it afterwards.
	ErrUnavailable = errors.New("etcd: unavailable")

	// ErrLeaseNotFound means that the lease has ended.
	ErrLeaseNotFound = errors.New("etcd: lease not found")

	// ErrCompacted means that etcd has dropped the events that a watch asked for.
	ErrCompacted = errors.New("etcd: required revision has been compacted")
)

// A Client calls etcd.
//
// A call takes up to 40 ms, but with faults its answer or error may take 8 s. A
// slow request may take effect seconds after you sent it, but always before
// etcd's answer or error. Calls in flight keep no order, even without faults: a
// later one may take effect first, or be answered first. A watch's events may
// come before or after any answer. Reads are linearizable.
//
// include: election/cancelling
//
// Unlike this client, clientv3 waits for as long as etcd is out of reach: a
// call blocks until its context ends, and a watch stays open and silent.
//
// A Revision counts the changes to the whole store, up to and including its
// call. Other users of the store raise it too, and etcd may drop (compact) its
// history at any time.
type Client interface {
	// Grant makes a lease of at least ttl seconds: etcd grants no less than 2.
	// The lease ends once no keep-alive has reached etcd for that long, or up to
	// 1 s later. etcd then deletes its keys, in one revision. A put doesn't renew
	// it. In a real cluster a lease can last longer, because etcd renews all
	// leases when its own leader changes.
	Grant(ctx context.Context, ttl int64) (Lease, error)

	// KeepAliveOnce renews the lease once. If the lease has ended, the answer's
	// TTL is 0 and the error is nil, unlike in clientv3.
	KeepAliveOnce(ctx context.Context, id LeaseID) (Lease, error)

	// Revoke ends the lease and deletes its keys at once. It returns
	// [ErrLeaseNotFound] if the lease has ended already.
	Revoke(ctx context.Context, id LeaseID) error

	// Get reads a key. It takes [WithPrefix].
	Get(ctx context.Context, key string, opts ...Option) (Response, error)

	// Put writes a key. It takes [WithLease], and returns [ErrLeaseNotFound] if
	// that lease has ended. Without one, it takes the key off its lease.
	Put(ctx context.Context, key, value string, opts ...Option) (Response, error)

	// Delete removes a key, if it exists.
	Delete(ctx context.Context, key string) (Response, error)

	// Txn begins a transaction:
	//
	//	Txn(ctx).If(comparisons...).Then(ops...).Else(ops...).Commit()
	Txn(ctx context.Context) *Txn

	// Watch reports changes to a key, and takes [WithPrefix] and [WithRev].
	// Without WithRev, it begins whenever the request reaches etcd. The channel
	// closes once ctx is done, or after a response that is Canceled.
	Watch(ctx context.Context, key string, opts ...Option) <-chan WatchResponse
}

// A LeaseID is 64 bits, as a string of digits.
type LeaseID string

// NoLease is the lease of a key that has none.
const NoLease LeaseID = "0"

// A Lease is the answer to a grant or a keep-alive.
type Lease struct {
	ID  LeaseID
	TTL int64 // in seconds
}

// A KeyValue is one key of the store.
type KeyValue struct {
	Key            string
	Value          string
	CreateRevision int64 // a key that is created anew gets a greater one
	ModRevision    int64 // of its last put
	Version        int64 // 1 for a new key, and one more with each put
	Lease          LeaseID
}

// A Response is the answer to a get, a put or a delete.
type Response struct {
	Revision int64      // 0 within a transaction
	Kvs      []KeyValue // what a get found, by name
	Deleted  int64      // how many keys a delete removed
}

// An Option changes a call or an operation. One that does not take it ignores
// it: unlike in clientv3, Get cannot read an older revision.
type Option func(*Options)

// WithPrefix asks for every key that begins with the given one.
func WithPrefix() Option { return func(o *Options) { o.Prefix = true } }

// WithLease ties a key to a lease.
func WithLease(id LeaseID) Option { return func(o *Options) { o.Lease = id } }

// WithRev has a watch report every change from that revision on, even those
// before the call.
func WithRev(rev int64) Option { return func(o *Options) { o.Rev = rev } }

// A Txn is one atomic call. If every comparison holds, etcd carries out Then's
// operations, and otherwise Else's. Each operation sees those before it. All
// changes share one new revision; without a change there is none.
type Txn struct {
	request TxnRequest
	send    func(TxnRequest) (TxnResponse, error)
}

// If adds comparisons.
func (t *Txn) If(comparisons ...Cmp) *Txn {
	t.request.Compare = append(t.request.Compare, comparisons...)
	return t
}

// Then adds operations for the case that every comparison holds.
func (t *Txn) Then(ops ...Op) *Txn {
	t.request.Success = append(t.request.Success, ops...)
	return t
}

// Else adds operations for the other case.
func (t *Txn) Else(ops ...Op) *Txn {
	t.request.Failure = append(t.request.Failure, ops...)
	return t
}

// Commit sends the transaction. If a put's lease has ended, nothing changes,
// and it returns [ErrLeaseNotFound].
func (t *Txn) Commit() (TxnResponse, error) { return t.send(t.request) }

// A TxnResponse is the answer to a transaction.
type TxnResponse struct {
	Revision  int64
	Succeeded bool       // whether every comparison held
	Responses []Response // one per operation that etcd carried out
}

// A Cmp is a comparison, made by [Compare].
type Cmp struct {
	Key    string `json:"key"`
	Target string `json:"target"`
	Result string `json:"result"`
	Value  any    `json:"value"`
}

// Compare compares a part of a key with v, as in
//
//	Compare(CreateRevision(key), "=", 0)
//
// The result is "=" or "!=", and for a revision or a version also "<" or ">". A
// missing key has revisions and a version of 0, and [NoLease]. Any comparison
// of its value fails, even "!=".
func Compare(cmp Cmp, result string, v any) Cmp {
	cmp.Result, cmp.Value = result, v
	return cmp
}

func CreateRevision(key string) Cmp { return partOf(key, "createRevision") }
func ModRevision(key string) Cmp    { return partOf(key, "modRevision") }
func Version(key string) Cmp        { return partOf(key, "version") }
func LeaseValue(key string) Cmp     { return partOf(key, "lease") }
func Value(key string) Cmp          { return partOf(key, "value") }

func partOf(key, target string) Cmp { return Cmp{Key: key, Target: target} }

// An Op is an operation in a transaction.
type Op struct {
	Type  string `json:"type"`
	Key   string `json:"key"`
	Value string `json:"value"`
	Options
}

// OpPut is like [Client.Put].
func OpPut(key, value string, opts ...Option) Op {
	return Op{Type: "put", Key: key, Value: value, Options: OptionsOf(opts)}
}

// OpGet is like [Client.Get].
func OpGet(key string, opts ...Option) Op {
	return Op{Type: "get", Key: key, Options: OptionsOf(opts)}
}

// OpDelete is like [Client.Delete].
func OpDelete(key string) Op { return Op{Type: "delete", Key: key} }

// A WatchResponse holds the events of one or more revisions. Events come in
// order and never twice, and those of one revision together.
type WatchResponse struct {
	Revision int64
	Events   []Event

	// Canceled is set in the last response of a watch that has broken.
	Canceled        bool
	CompactRevision int64
}

// Err says why a watch has broken, or returns nil. After [ErrCompacted], etcd's
// history begins at CompactRevision. After [ErrUnavailable], the connection
// broke up to 3 s ago, and you may have missed events.
func (r WatchResponse) Err() error {
	switch {
	case r.CompactRevision != 0:
		return ErrCompacted
	case r.Canceled:
		return ErrUnavailable
	}
	return nil
}

// An Event is one change. A delete sets only Kv's Key and ModRevision.
type Event struct {
	Type EventType
	Kv   KeyValue
}

// An EventType says what happened to a key.
type EventType string

const (
	EventTypePut    EventType = "PUT"
	EventTypeDelete EventType = "DELETE"
)

// Only the client needs the rest.

// Options holds what a call's options have set.
type Options struct {
	Prefix bool    `json:"prefix,omitempty"`
	Lease  LeaseID `json:"lease,omitempty"`
	Rev    int64   `json:"startRevision,omitempty"`
}

// OptionsOf applies the options.
func OptionsOf(opts []Option) (o Options) {
	for _, set := range opts {
		set(&o)
	}
	return o
}

// A TxnRequest is what [Txn.Commit] sends.
type TxnRequest struct {
	Compare []Cmp `json:"compare"`
	Success []Op  `json:"success,omitempty"`
	Failure []Op  `json:"failure,omitempty"`
}

// NewTxn returns an empty transaction.
func NewTxn(send func(TxnRequest) (TxnResponse, error)) *Txn {
	return &Txn{request: TxnRequest{Compare: []Cmp{}}, send: send}
}
