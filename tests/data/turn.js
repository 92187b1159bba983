// Checks the layout of one lesson step with `look`, advances, and waits for the next step. Runs inside the
// page because a sweep has hundreds of steps, and a driver round trip takes longer than a step.
// Returns the layout problems and whether this was the last step.
const [turn, answer] = arguments;
const all = (name, more = '') => [...document.querySelectorAll(`[data-testid=${name}]${more}`)];
const lesson = () => all('lesson')[0];
const place = () => `#${lesson().dataset.screen} ${lesson().dataset.face}`;
const frame = () => new Promise(requestAnimationFrame);
const press = async (button, isDone = () => true) => {
  button.click();
  do await frame(); while (lesson().dataset.moving !== 'false' || !isDone());
  await frame();
};

(async () => {
  const [before, text] = [place(), lesson().innerText];
  // On a phone, text that has scrolled lies behind the stage.
  scrollTo(0, 0);
  const found = look().map((problem) => `${before}: ${problem}`);
  if (all('lesson-door').length > 0) return { found, isLast: true };
  const answers = all('lesson-answer');
  if (answers.length > 0) {
    // In a sorting question, only the text changes between items.
    await press(answers[turn % answers.length], () => lesson().innerText !== text);
    return { found };
  }
  // Pick a different option in each row.
  for (const action of [0, 1]) {
    const pick = all('lesson-pick', `[data-action="${action}"]`)[action];
    if (pick && place() === before) await press(pick);
  }
  if (place() === before) await press(all('lesson-main').pop(), () => place() !== before);
  return { found };
})().then(answer, (error) => answer({ found: [String(error)], isLast: true }));
