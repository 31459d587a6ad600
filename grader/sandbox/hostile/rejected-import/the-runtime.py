# It writes frames.
# Says: You can't import wire
def later():
    from wire import call
