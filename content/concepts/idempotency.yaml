# An entry of the glossary. concept.ts explains the fields.

name: Delivery and idempotency
keywords: [idempotent, exactly once]

definition: >-
  A request without a reply may or may not have been carried out, and the caller cannot tell. Retrying risks doing it
  twice, and giving up risks not doing it at all; no transport removes that choice. The solution is an operation that is
  safe to repeat: the caller names the intent with a key, and the receiver records key, effect and answer together, so
  that the second request finds the first one’s answer.

atWorkWhere: something is done twice, or not at all, because nobody could tell whether it had been done

goesWrong: >-
  A hotel’s booking page calls the payment provider and waits five seconds. On a busy evening the charge succeeds, but
  the answer takes seven. The page says “please try again”, the guest does, and pays twice. The developer raises the
  limit to thirty seconds, and the complaints drop but don’t stop. A lost reply never arrives, however long you wait.
  The fix is a key, created when the guest first presses the button and sent with every retry: the provider, which has
  seen it before, returns the first charge instead of making a second.

startWith: idempotent-payments
pictureFrom: idempotent-payments
incidents: []

source:
  what: >-
    Andrew Birrell and Bruce Nelson, “Implementing Remote Procedure Calls”; why only the ends can settle it, Jerome
    Saltzer, David Reed and David Clark, “End-to-End Arguments in System Design”
  where: ACM Transactions on Computer Systems 2(1) and 2(4), 1984

confusedWith:
  - id: overload
    difference: >-
      Whether a retry is safe to repeat is idempotency. How many retries the other side can handle is overload.
  - id: replication
    difference: Duplicate records from a repeated request are two effects of one intent, not two copies of one record.
  - id: failure-models
    difference: >-
      The model says a process may crash between two actions. For delivery, that means the effect and the record of it
      must be atomic.
