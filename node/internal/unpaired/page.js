// Follows the box's status, and opens the kiosk once a station answers at this address.
function show(id, text = '') {
  const at = document.getElementById(id)
  if (at.textContent !== text) at.textContent = text
}

async function look() {
  const answer = await fetch('/pairing.json', { cache: 'no-store' })
  if (answer.status === 404) {
    if (location.pathname === '/kiosk') location.reload()
    else location.replace('/kiosk')
    return
  }
  const status = await answer.json()
  document.body.dataset.state = status.state
  show('code', status.code)
  show('cause', status.cause)
  for (const part of ['title', 'advice']) for (const lang of ['zh', 'en']) show(`${part}-${lang}`, status[part][lang])
}

async function follow() {
  try {
    await look()
  } catch {
    // The station is starting, or the program is: either way the code is void.
    show('code')
    show('title-zh', '正在启动…')
    show('title-en', 'Starting…')
    show('advice-zh', '请不要断电。')
    show('advice-en', 'Do not unplug the box.')
  }
  setTimeout(follow, 1000)
}

follow()
