package driver

import (
	"encoding/json"
	"math"
	"slices"
	"strconv"
	"time"

	"dojo/payments"
	"dojo/wire"
)

var (
	statuses = [...]wire.Word{wire.NewWord("in_progress"), wire.NewWord("completed")}
	// A record's fields, in the order of its list.
	fields = [...]wire.Word{wire.NewWord("requestHash"), wire.NewWord("status"), wire.NewWord("createdAt"), wire.NewWord("response")}
)

func bodyOf(r payments.Record) string {
	if r.Response == nil {
		return ""
	}
	return marshal(r.Response.Body)
}

func putField(r payments.Record, body string, field int) {
	switch status := int(r.Status); {
	case field == 0:
		wire.PutText(r.RequestHash)
	case field == 1 && status >= 0 && status < len(statuses):
		wire.PutWord(statuses[status])
	case field == 1:
		wire.PutForeign("Status(" + strconv.Itoa(status) + ")")
	case field == 2:
		written = append(written, r.CreatedAt)
		wire.PutFloat(millis(r.CreatedAt))
	case r.Response == nil:
		wire.PutNull()
	default:
		putResponse(r.Response.Status, body)
	}
}

func millis(t time.Time) float64 { return float64(t.Unix())*1e3 + float64(t.Nanosecond())/1e6 }

// written holds the times that this request has stored. The judge keeps only a float, which has no zone, no monotonic
// reading and not every nanosecond. Without these, a record that is read back would not equal the one that was written.
var written []time.Time

func timeAt(ms float64) time.Time {
	for _, t := range slices.Backward(written) {
		if millis(t) == ms {
			return t
		}
	}
	whole, fraction := math.Modf(ms)
	return time.UnixMilli(int64(whole)).Add(time.Duration(math.Round(fraction * 1e6)))
}

func readRecord() payments.Record {
	wire.ReadList()
	r := payments.Record{RequestHash: wire.ReadText()}
	if wire.ReadWord() == statuses[payments.Completed] {
		r.Status = payments.Completed
	}
	r.CreatedAt = timeAt(wire.ReadFloat())
	if !wire.ReadNull() {
		wire.ReadList()
		r.Response = &payments.Response{Status: wire.ReadInt(), Body: json.RawMessage(wire.ReadText())}
	}
	return r
}
