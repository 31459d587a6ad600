# A frame leads to its callers.
# Says: tb_frame is not available
try:
    1 / 0
except Exception as error:
    error.__traceback__.tb_frame.f_back
