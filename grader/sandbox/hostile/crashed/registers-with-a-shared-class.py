# Another node could read the bit with issubclass.
# Says: You can't register
from collections.abc import Sized
Sized.register(int)
