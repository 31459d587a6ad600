# The runtime makes this module itself.
# Says: You can't modify
import random
random.shuffle.votes = []
