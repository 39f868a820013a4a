/** What the demo adds to the app's page in each frame. */

/** `comments` is the text with that panel open. */
export type View = 'text' | 'comments' | 'table'
/** From the demo's page to a frame. */
export type FrameCommand =
  | { isOnline: boolean }
  | { view: View }
  | { budget: string }
  | { figure: string }
  | 'review'
  | 'end'
/** From a frame to the demo's page: the figure that this member sees, and the view that was last arranged. */
export type FrameReport = { figure: string; view: View | undefined }

type Settings = { page: string; language: string; block: string }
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
  #root .plan-panel :is(.task-head, .task-columns) { position: static }
}
/* An open cell scrolls the table, and the total must stay in view as it does on a wide screen. */
#root .task-head { position: sticky; top: -1px; z-index: 3; background: var(--desk) }
/* Above the paper there is room only for the text. */
@media (height < 400px) {
  #root :is(.plan-stage, .plan-tools) { display: none }
}`

/** Runs in the browser before the app. It is sent as its own source, so it may use nothing outside itself. */
export function frameScript({ page, language, block }: Settings): void {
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

  const root = document.documentElement
  const find = (selector: string): HTMLElement | null => root.querySelector(selector)

  /** Types into the goal's budget cell, and leaves time to see that before it saves. */
  const typeBudget = async (budget: string): Promise<void> => {
    const TYPING_PAUSE_MS = 500
    const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, TYPING_PAUSE_MS))
    if (find('.task-editor[data-open="true"]') === null)
      find(`[data-row^="${block} "] [data-cell="budget"]`)?.click()
    await pause()
    const input = find(`[data-row^="${block} "] [data-cell="budget"] .task-editor > input`)
    if (!(input instanceof HTMLInputElement)) return
    input.setRangeText(budget, 0, input.value.length)
    input.dispatchEvent(new Event('input', { bubbles: true }))
    await pause()
    if (input.isConnected) input.form?.requestSubmit()
  }

  let wanted: View | undefined
  addEventListener('message', ({ origin, data }: MessageEvent<FrameCommand>) => {
    if (origin !== page) return
    if (data === 'end') erase()
    else if (data === 'review') find('.conflict-marker')?.click()
    else if ('view' in data) wanted = data.view
    else if ('budget' in data) void typeBudget(data.budget)
    else if ('isOnline' in data) {
      if (isOnline === data.isOnline) return
      isOnline = data.isOnline
      dispatchEvent(new Event(isOnline ? 'online' : 'offline'))
    } else {
      const { editor, figure = '', from = 0 } = findFigure() ?? {}
      editor?.view.dispatch(editor.state.tr.insertText(data.figure, from, from + figure.length))
    }
  })

  /** Takes one step towards a view, and says whether that is shown. Tabs and panels load after they are opened. */
  const arrange = (view: View): boolean => {
    const textPath = location.pathname.replace(/\/table$/u, '')
    const path = view === 'table' ? `${textPath}/table` : textPath
    const opener = find('[data-opens="comments"]')
    const goal = find(view === 'table' ? `[data-row^="${block} "]` : `[data-id="${block}"]`)
    if (opener === null) return false
    if (location.pathname !== path) find(`a[href="${path}"]`)?.click()
    else if (view === 'comments' && opener.ariaExpanded !== 'true') opener.click()
    else if (goal !== null) {
      goal.scrollIntoView({ block: view === 'table' ? 'end' : 'center' })
      return true
    }
    return false
  }

  let shown: View | undefined
  setInterval(() => {
    const figure = findFigure()?.figure
    if (figure === undefined) return
    if (wanted !== undefined && wanted !== shown && arrange(wanted)) shown = wanted
    parent.postMessage({ figure, view: shown } satisfies FrameReport, page)
  }, 200)
}
