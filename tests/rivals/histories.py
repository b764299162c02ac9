"""Seeded histories of a key-value store, written as JSON lines or EDN."""
import json
import random


def generate(operations, keys, clients, seed):
    """Half gets and half puts. Each takes effect between its call and its return, so the history is linearizable."""
    dice = random.Random(seed)
    store, called, applied, events = {}, {}, {}, []
    while operations or called or applied:
        client = dice.randrange(clients)
        if client in applied:
            events.append(applied.pop(client))
        elif client in called:
            call = called.pop(client)
            if call["f"] == "put":
                store[call["key"]] = call["value"]
            applied[client] = {**call, "type": "ok", "value": store.get(call["key"], "")}
        elif operations:
            function, value = dice.choice([("get", None), ("put", f"v{operations}")])
            called[client] = {"process": client, "type": "invoke", "f": function, "key": f"k{dice.randrange(keys)}", "value": value}
            events.append(called[client])
            operations -= 1
    return events


def with_stale_read(events):
    """The same history, except that its last get returns the initial value."""
    last = max(i for i, event in enumerate(events) if (event["type"], event["f"]) == ("ok", "get"))
    return [*events[:last], {**events[last], "value": ""}, *events[last + 1:]]


def as_edn(event):
    value = "nil" if event["value"] is None else f'"{event["value"]}"'
    return f'{{:process {event["process"]}, :type :{event["type"]}, :f :{event["f"]}, :key "{event["key"]}", :value {value}}}'


def save(events, path):
    line = as_edn if path.suffix == ".edn" else lambda event: json.dumps(event, separators=(",", ":"))
    path.write_text("".join(line(event) + "\n" for event in events))
