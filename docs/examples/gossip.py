#!/usr/bin/env python3
"""A broadcast node for Maelstrom's protocol. It tells each neighbour once, so a partition loses messages."""
import json
import sys

seen, neighbours = set(), []

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]

    def send(dest, **fields):
        print(json.dumps({"src": message["dest"], "dest": dest, "body": fields}), flush=True)

    def reply(**fields):
        if "msg_id" in body:
            send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **fields)

    if body["type"] == "topology":
        neighbours = body["topology"][message["dest"]]
    elif body["type"] == "broadcast" and body["message"] not in seen:
        seen.add(body["message"])
        others = [node for node in neighbours if node != message["src"]]
        print("learnt", body["message"], "and tell", *others or ["nobody"], file=sys.stderr, flush=True)
        for node in others:
            send(node, type="broadcast", message=body["message"])

    reply(**{"messages": sorted(seen)} if body["type"] == "read" else {})
