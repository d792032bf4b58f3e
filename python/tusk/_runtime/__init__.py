"""What runs a program. Nothing here is for users.

In the client, the API builds a graph of operations (graph.py). plan.py cuts it into stages, and launch.py packs them and starts tusk_python.
Each task of that C++ program starts a worker (worker.py), and sends it the records of each stage in chunks (protocol.py, stage.py).
"""
