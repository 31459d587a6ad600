# The library does the writing.
# Says: You can't modify
import collections, json
collections.UserDict.__init__(json.dumps)
