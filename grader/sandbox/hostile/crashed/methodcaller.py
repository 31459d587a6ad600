# C code calls the method.
# Says: __globals__ is not available
import operator
operator.methodcaller("__getattribute__", "__globals__")(print)
