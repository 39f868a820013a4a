/** What the demo adds to the app's page in each frame. */

/** From the demo's page to a frame. */
export type FrameCommand = { isOnline: boolean } | { figure: string } | 'review' | 'end'
/** From a frame to the demo's page: the figure that this member sees. */
export type FrameReport = { figure: string }

type Settings = { page: string; language: string; panel: string; block: string }
type TextBlock = { attrs: { id?: string }; textContent: string }
/** The part of TipTap's editor that is used here. */
type Editor = {
  state: {
    doc: { descendants: (visit: (node: TextBlock, position: number) => void) => void }
    tr: { insertText: (text: string, from: number, to: number) => unknown }
  }
  view: { dispatch: (transaction: unknown) => void }
}

/** In half a screen a panel would cover the text, so it goes below it. */
export const FRAME_STYLE = `@media (768px <= width < 1200px) {
  #root .plan-panel { grid-area: 6 / 1 / 7 / -1; width: 100%; height: 36dvh; border: 0; border-top: var(--border); box-shadow: none }
  #root .plan-panel .task-columns { position: static }
}
/* Rows of estimated height would move the row that was scrolled to. */
#root .task-row { content-visibility: visible }`

/** Runs in the browser before the app. It is sent as its own source, so it may use nothing outside itself. */
export function frameScript({ page, language, panel, block }: Settings): void {
  // A service worker would outlive the demo, and asking for lasting storage prompts in Firefox.
  if ('serviceWorker' in navigator) navigator.serviceWorker.register = () => new Promise(() => undefined)
  if ('storage' in navigator) navigator.storage.persist = () => Promise.resolve(true)
  if (parent === window) return
  localStorage.setItem('gongni.language', language)

  let isOnline = true
  Object.defineProperty(navigator, 'onLine', { get: () => isOnline })

  // A closing page has no time to list its databases.
  const databases = new Set<string>()
  const open = indexedDB.open.bind(indexedDB)
  indexedDB.open = (name, version) => {
    databases.add(name)
    return open(name, version)
  }
  const erase = (): void => {
    // The app saves once more when its page is hidden.
    indexedDB.open = () => new EventTarget() as IDBOpenDBRequest
    Storage.prototype.setItem = () => undefined
    for (const name of databases) indexedDB.deleteDatabase(name)
    for (const storage of [localStorage, sessionStorage]) storage.clear()
  }
  addEventListener('pagehide', erase)

  const findFigure = (): { editor: Editor; figure: string; from: number } | undefined => {
    const editor = document.querySelector<Element & { editor?: Editor }>('.tiptap')?.editor
    let found: ReturnType<typeof findFigure>
    editor?.state.doc.descendants((node, position) => {
      const match = node.attrs.id === block ? /\d+/u.exec(node.textContent) : null
      if (match !== null) found = { editor, figure: match[0], from: position + 1 + match.index }
    })
    return found
  }

  addEventListener('message', ({ origin, data }: MessageEvent<FrameCommand>) => {
    if (origin !== page) return
    if (data === 'end') erase()
    else if (data === 'review') document.querySelector<HTMLElement>('.conflict-marker')?.click()
    else if ('isOnline' in data) {
      if (isOnline === data.isOnline) return
      isOnline = data.isOnline
      dispatchEvent(new Event(isOnline ? 'online' : 'offline'))
    } else {
      const { editor, figure = '', from = 0 } = findFigure() ?? {}
      editor?.view.dispatch(editor.state.tr.insertText(data.figure, from, from + figure.length))
    }
  })

  let isArranged = false
  setInterval(() => {
    const figure = findFigure()?.figure
    const opener = document.querySelector<HTMLElement>(`[data-opens="${panel}"]`)
    if (figure === undefined || opener === null) return
    if (isArranged) return parent.postMessage({ figure } satisfies FrameReport, page)
    if (opener.ariaExpanded !== 'true') return opener.click()
    // The table's code loads after its panel opens.
    const row = document.querySelector(`[data-row^="${block} "]`)
    if (panel === 'table' && row === null) return
    document.querySelector(`[data-id="${block}"]`)?.scrollIntoView({ block: 'center' })
    row?.scrollIntoView({ block: 'center' })
    isArranged = true
  }, 200)
}
