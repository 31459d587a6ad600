# A full heap could serve as a lock between nodes, so catching the error does not help.
try:
    bytearray(1 << 30)
except MemoryError:
    pass
