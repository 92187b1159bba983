### `slotscope explain` and `slotscope repairs`. The diagnosis itself is in tutorial/locales.

explain-prompt = Paste a log, an output of redis-cli or an error, then press Enter and Ctrl-D.
explain-line-number = line { $n }
explain-summary = { $lines }, { $messages }, { $unknown } without an explanation.
explain-line-count = { $n ->
    [one] 1 line
   *[other] { $n } lines
}
explain-message-count = { $n ->
    [one] 1 message
   *[other] { $n } different messages
}
explain-truncated-lines = Lines longer than 64 KB, of which only the beginning was read: { $n }.
explain-unlisted-lines = Unknown lines that are not listed, because there are too many different ones: { $n }.
explain-mixed-group = (The count includes lines of this kind with other names and numbers.)
explain-answer-page = Read more (while `slotscope lab` is running): { $url }
explain-lesson = lesson { $n }
explain-lessons = Related lessons (`slotscope` opens them in the browser, `slotscope sheet failover` is for the terminal):
explain-lab-hint = To see what happens if one of them dies, run `slotscope lab` and paste the same text in the Lab, under Cluster, “Copy your own cluster”.
repairs-unknown-id = there is no repair procedure { $id }: choose one of { $known }
