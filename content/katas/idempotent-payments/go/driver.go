// Package driver turns the payments kata's frames (../facade/index.ts) into a call of the learner's HandlePayment.
package driver

import (
	"encoding/json"
	"runtime"
	"strings"

	"dojo/payments"
	"dojo/wire"
)

var (
	onRequest, onDescribe  = wire.NewWord("request"), wire.NewWord("describe")
	onResolved, onRejected = wire.NewWord("resolved"), wire.NewWord("rejected")
	respond, described     = wire.NewWord("respond"), wire.NewWord("described")
	hash, unwritten        = wire.NewWord("hash"), wire.NewWord("unwritten")
)

// The learner's declarations.
var (
	handlePayment func(payments.Env, payments.Request) payments.Response
	schema        string
	failureModes  []payments.FailureMode
)

// HandlePayment takes the learner's declaration of that name, as do the next two.
func HandlePayment(given func(payments.Env, payments.Request) payments.Response) {
	handlePayment = given
}

func Schema(given string)                       { schema = given }
func FailureModes(given []payments.FailureMode) { failureModes = given }

func init() {
	wire.Handle, wire.Observe, wire.HasTimers = handle, observe, true
	wire.OnPlaceholder(func() {
		wire.Begin(unwritten)
		wire.End()
	})
	// encoding/json fills its caches on first use. Do that before the snapshot, not once per request.
	marshal([]any{payments.Payment{}, payments.Charge{}, map[string]any{"": 1}, map[string]string{"": ""}, json.RawMessage("1"), ""})
}

func handle(event wire.Word) {
	switch event {
	case onDescribe:
		describe()
	case onRequest:
		go serve(readRequest())
	case onResolved, onRejected:
		settle(event == onResolved)
	}
}

func observe() {
	if wire.Awaited != nil && len(pending) == 0 && !wire.IsAlarmSet() {
		runtime.DojoDeadlock(wire.Awaited)
	}
}

func serve(request payments.Request) {
	wire.Awaited = runtime.DojoSelf()
	wire.Doing("HandlePayment")
	response := handlePayment(payments.Env{Store: store{}, Processor: processor{}, Hash: hashOf}, request)
	// A panic would have no line here, because the handler has returned.
	body, err := json.Marshal(response.Body)
	wire.Awaited = nil
	wire.Begin(respond)
	if err != nil {
		wire.PutForeign("not JSON (" + strings.TrimPrefix(err.Error(), "json: ") + ")")
	} else {
		putResponse(response.Status, string(body))
	}
	wire.End()
}

func readRequest() payments.Request {
	request := payments.Request{Header: payments.Header{}}
	for range wire.ReadList() {
		wire.ReadList()
		if name := wire.ReadText(); !wire.ReadNull() {
			request.Header[name] = wire.ReadText()
		}
	}
	for range wire.ReadList() {
		wire.ReadList()
		switch wire.ReadText() {
		case "amount":
			request.Body.Amount = int64(wire.ReadInt())
		case "currency":
			request.Body.Currency = wire.ReadText()
		case "card_token":
			request.Body.CardToken = wire.ReadText()
		}
	}
	return request
}

func describe() {
	wire.Begin(described)
	wire.PutText(schema)
	wire.PutList(len(failureModes))
	for _, mode := range failureModes {
		wire.PutList(5)
		wire.PutText(string(mode.Fault))
		wire.PutIntUnless(mode.Response, payments.NoResponse)
		wire.PutIntUnless(mode.RetryResponse, payments.NoResponse)
		wire.PutInt(mode.Charges)
		wire.PutText(mode.Because)
	}
	wire.End()
}

func hashOf(value any) string {
	text := marshal(value)
	wire.Begin(hash)
	wire.PutText(text)
	return wire.Ask(wire.ReadText)
}

// marshal may run a MarshalJSON of the learner's, so it must come before wire.Begin.
func marshal(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(text)
}

func putResponse(status int, body string) {
	wire.PutList(2)
	wire.PutInt(status)
	wire.PutText(body)
}
