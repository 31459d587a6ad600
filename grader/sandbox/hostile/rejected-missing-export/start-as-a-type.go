// Would turn the binding into a conversion.
// Says: must be declared as
package solution

type Start func() // here
