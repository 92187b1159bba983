link-to-map = 看看其他课程
link-to-lab = 到实验台继续
