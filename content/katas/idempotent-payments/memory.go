package solution

import (
	"dojo/payments"
)

func HandlePayment(env payments.Env, req payments.Request) payments.Response {
	panic("HandlePayment is not written yet")
}

const Schema = ``

var FailureModes = []payments.FailureMode{}
