/* eslint-env browser, es2020 */
/* global DecompressionStream */
// Plays the frames that ui/export/film_page.cpp has stored. Every text of the run is set as text, never as markup.
(async () => {
  const part = (name) => document.getElementById(`player-${name}`);
  const bytes = Uint8Array.from(atob(part('film').textContent.trim()), (letter) => letter.charCodeAt(0));
  const film = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'))).json();
  const { frames, words } = film;
  const last = frames.length - 1;
  const chosen = new Map();
  const narrow = matchMedia('(max-width: 600px)');
  const wholeBox = part('picture').getAttribute('viewBox');
  let position = 0;
  let timer = null;
  let shownQuestion = '';

  function choiceButton(question, text, number) {
    const button = document.createElement('button');
    const isChosen = chosen.get(question.text) === number;
    const verdict = number === question.right ? 'right' : isChosen ? 'wrong' : '';
    button.textContent = question.revealed && verdict ? `${text} (${words[verdict]})` : text;
    button.className = question.revealed ? verdict : '';
    button.disabled = question.revealed;
    button.setAttribute('aria-pressed', isChosen);
    button.onclick = () => {
      chosen.set(question.text, number);
      play();
    };
    return button;
  }

  function showQuestion(question) {
    // A button that is replaced during a click would lose the click.
    const state = question ? JSON.stringify([question, chosen.get(question.text)]) : '';
    if (state === shownQuestion) return;
    shownQuestion = state;
    part('question').replaceChildren();
    if (!question) return;
    const text = document.createElement('b');
    text.textContent = question.text;
    part('question').append(text, ...question.choices.map((choice, number) => choiceButton(question, choice, number)));
  }

  function show(number) {
    position = Math.max(0, Math.min(last, number));
    const frame = frames[position];
    const phone = narrow.matches && !part('picture').classList.contains('enlarged') && frame.phone;
    part('picture').setAttribute('viewBox', phone ? phone.box.join(' ') : wholeBox);
    part('picture').innerHTML = (phone || frame).pieces.map((piece) => film.pieces[piece]).join('');
    for (const name of ['headline', 'explanation', 'clock']) {
      // A screen reader would repeat a caption that is set again.
      if (part(name).textContent !== frame[name]) part(name).textContent = frame[name];
    }
    showQuestion(frame.question);
    part('time').value = position;
    part('time').setAttribute('aria-valuetext', frame.clock);
    const waits = !timer && frame.rests && position < last && (!frame.question || chosen.has(frame.question.text));
    part('play').textContent = timer ? words.pause : position === last ? words.again : waits ? words.resume : words.play;
    part('play').className = waits ? 'waits' : '';
  }

  function pauseAt(number) {
    clearInterval(timer);
    timer = null;
    show(number);
  }

  function play() {
    clearInterval(timer);
    const advance = () => (position + 1 >= last || frames[position + 1].rests ? pauseAt : show)(position + 1);
    timer = setInterval(advance, 1000 / film.framesPerSecond);
    show(position === last ? 0 : position);
  }

  function step(direction) {
    let number = position + direction;
    while (frames[number] && !frames[number].rests) number += direction;
    pauseAt(number);
  }

  const toggle = () => (timer ? pauseAt(position) : play());
  const keys = {
    ' ': toggle,
    ArrowRight: () => step(1),
    PageDown: () => step(1),
    ArrowLeft: () => step(-1),
    PageUp: () => step(-1),
  };
  const player = document.getElementById('player');
  const isInReport = player.closest('main') !== null;
  // In a report, the keys scroll the page unless the player has the focus.
  (isInReport ? player : document).addEventListener('keydown', (event) => {
    const isOwnKey = event.key === ' ' ? event.target.tagName === 'BUTTON' : event.target === part('time');
    if (isOwnKey || event.altKey || event.ctrlKey || event.metaKey || !keys[event.key]) return;
    event.preventDefault();
    keys[event.key]();
  });
  part('picture').onclick = () => {
    part('picture').classList.toggle('enlarged');
    show(position);
  };
  narrow.onchange = () => show(position);
  part('play').onclick = toggle;
  part('back').onclick = keys.PageUp;
  part('next').onclick = keys.PageDown;
  part('time').max = last;
  part('time').oninput = () => pauseAt(Number(part('time').value));
  // A report describes the end of its run, so a healthy first frame would mislead.
  show(isInReport ? last : 0);
})();
