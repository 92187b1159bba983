# The figure of subscribers.

messages-title = Published messages, by number
messages-subscribed = { $app }: { $command } on { $port }
messages-disconnected = { $app }: not connected
messages-counts = { $received } received, { $missed } missed
messages-received = received
messages-missed = missed
messages-pending = has not arrived
messages-failed = publishing failed
messages-bus = { $n ->
        [one] caused 1 message between servers ({ $bytes } bytes).
       *[other] caused { $n } messages between servers ({ $bytes } bytes).
    }
messages-reply = Message { $n }: { $port } answered the publisher with { $reply }.
