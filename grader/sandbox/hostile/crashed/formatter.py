# Unlike str.format, this returns the object.
# Says: __globals__ is not available
import string
string.Formatter().get_field("0.__globals__", [print], {})
