"""An application with python-consul. The class Application describes its arguments and its output."""
import os
import sys
import threading
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler
from socketserver import TCPServer

import consul

name, host, port = sys.argv[1:]
client = consul.Consul(host=host, port=int(port))


class Health(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(b"all is well")


def describe(entry):
    service = entry["Service"]
    address = service["Address"] or entry["Node"]["Address"]
    return f"{service['ID']}@{address}:{service['Port']}/{service['Meta']['version']}"


def follow():
    index = None
    while True:
        index, entries = client.health.service("web", index=index, passing=True)
        print("sees", *map(describe, entries), flush=True)


server = TCPServer(("127.0.0.1", 0), Health)
threading.Thread(target=server.serve_forever, daemon=True).start()
own_port = server.server_address[1]
check = consul.Check.http(f"http://127.0.0.1:{own_port}/", "1s")
client.agent.service.register(name, port=own_port, tags=["client"], check=check)
threading.Thread(target=follow, daemon=True).start()
sys.stdin.read()
# Debian's version 0.7.1 deregisters with GET, which Consul refuses, too.
agent = HTTPConnection(host, int(port))
agent.request("PUT", "/v1/agent/service/deregister/" + name)
agent.getresponse()
# A normal exit aborts if the daemon thread is printing at that moment.
os._exit(0)
