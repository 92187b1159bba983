## slotscope lab

lab-keep-window-open = 使用实验台期间，请不要关闭这个窗口。

## slotscope class: the results file

class-csv-number = 编号
class-csv-name = 姓名
class-csv-answered = 答题数
class-csv-runs = 提交的实验记录
class-csv-lesson-question = 第 { $n } 课：{ $question }
class-csv-drill-question = 演练 { $n }：{ $question }
class-csv-verdicts = 演练 { $n }：结论
class-csv-not-judged = 未评判
