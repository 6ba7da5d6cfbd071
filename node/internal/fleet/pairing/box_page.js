// Follows the box's status, and opens the kiosk once a station answers at this address.
function show(id, text = '') {
  const at = document.getElementById(id)
  if (at.textContent !== text) at.textContent = text
}

// A request that is never answered must not end the loop.
const patience = () => AbortSignal.timeout?.(20000)

// Clears what the browser keeps of a former village. At a replaced box that waits for the wipe: another page may still be sending.
let forgotten = false
async function forget(state) {
  if (forgotten || state.startsWith('replaced')) return
  sessionStorage.clear()
  forgotten = (await fetch('/pairing/forget', { method: 'POST', signal: patience() })).ok
}

async function look() {
  // "shown" tells a replaced box that its kiosk has nothing left to send.
  const answer = await fetch('/pairing.json?shown', { cache: 'no-store', signal: patience() })
  if (answer.status === 404) {
    if (location.pathname === '/kiosk') location.reload()
    else location.replace(`/kiosk${location.search}`)
    return
  }
  const status = await answer.json()
  document.body.dataset.state = status.state
  show('code', status.code)
  show('cause', status.cause)
  for (const part of ['title', 'advice']) for (const lang of ['zh', 'en']) show(`${part}-${lang}`, status[part][lang])
  await forget(status.state)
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
