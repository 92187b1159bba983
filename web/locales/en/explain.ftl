explain-answer-page = Read more about this, with an example
