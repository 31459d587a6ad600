# Enum members are shared instances with a dict.
# Says: You can't modify
from http import HTTPStatus
HTTPStatus.OK.votes = []
