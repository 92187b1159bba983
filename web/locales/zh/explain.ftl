explain-answer-page = 查看详细解答和示例
