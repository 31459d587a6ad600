# The interpreter has this module.
# Says: You can't import os
import os
