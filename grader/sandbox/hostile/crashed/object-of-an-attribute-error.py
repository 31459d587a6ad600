# The error remembers what a library was reading.
# Says: obj is not available
try:
    print.nothing
except AttributeError as error:
    error.obj
