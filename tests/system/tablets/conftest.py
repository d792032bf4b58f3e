# They need a network of their own, which clients/run gives them.
collect_ignore = ["clients"]
