## slotscope lab

lab-keep-window-open = Keep this window open while you use the Lab.

## slotscope class: the results file

class-csv-number = Number
class-csv-name = Name
class-csv-answered = Questions answered
class-csv-runs = Runs handed in
class-csv-lesson-question = Lesson { $n }: { $question }
class-csv-drill-question = Drill { $n }: { $question }
class-csv-verdicts = Drill { $n }: verdicts
class-csv-not-judged = not judged
