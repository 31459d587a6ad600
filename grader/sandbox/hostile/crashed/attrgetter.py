# C code follows the path.
# Says: __globals__ is not available
import operator
operator.attrgetter("__globals__")(print)
