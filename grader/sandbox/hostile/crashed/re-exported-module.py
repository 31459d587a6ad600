# The real typing imports sys.
# Says: no attribute 'sys'
import typing
typing.sys
