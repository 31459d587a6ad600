# A dataclass's fields are shared objects.
# Says: You can't modify
import dataclasses
dataclasses.fields(LogEntry)[0].default = []
