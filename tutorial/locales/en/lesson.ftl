### Links that are added to the last screen of a lesson in the format of the first release.

link-to-map = Choose another lesson
link-to-lab = Continue in the Lab
