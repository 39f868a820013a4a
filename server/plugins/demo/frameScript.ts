/** What the demo adds to the app's page in each frame. */

/** The goal in the text or in the table, or its section's heading. */
export type DemoView = 'text' | 'table' | 'heading'
/** What a visitor would do. `press` is a selector, `label` the control's text, and `unless` its text when it needs no press. */
export type VisitorAction =
  | { press: string; label?: string; unless?: string }
  | { goal: string }
  | { comment: string }
  | { figure: string }
/** From the demo's page to a frame. */
export type FrameCommand = { isOnline: boolean } | { view: DemoView } | { actions: VisitorAction[] } | 'end'
/** From a frame to the demo's page. `figure` is the goal's as this member sees it, and `view` the last that was asked for. */
export type FrameReport = { figure: string; hasConflict: boolean; view: DemoView | undefined }

type Settings = { page: string; language: string; block: string }
type TextBlock = { attrs: { id?: string }; textContent: string }
/** The part of TipTap's editor that is used here. */
type Editor = {
  state: {
    doc: { descendants: (visit: (node: TextBlock, position: number) => void) => void }
    tr: { insertText: (text: string, from?: number, to?: number) => unknown }
  }
  commands: { setTextSelection: (position: number) => void }
  view: { dom: HTMLElement; dispatch: (transaction: unknown) => void }
}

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

  const PHONE_WIDTH = 768
  const root = document.documentElement
  const find = (selector: string, label?: string): (HTMLElement & { editor?: Editor }) | undefined =>
    [...root.querySelectorAll<HTMLElement>(selector)].find(
      ({ textContent }) => label === undefined || textContent === label,
    )

  const findGoal = (): { editor: Editor; figure: string; from: number; end: number } | undefined => {
    const editor = find('.tiptap')?.editor
    let found: ReturnType<typeof findGoal>
    editor?.state.doc.descendants(({ attrs, textContent }, position) => {
      // The later clauses have a date and a budget.
      const match = attrs.id === block ? /(?<!(?:，| by ).*)\d+/u.exec(textContent) : null
      const start = position + 1
      if (match !== null)
        found = { editor, figure: match[0], from: start + match.index, end: start + textContent.length }
    })
    return found
  }

  /** Returns false while the action's control is not there. */
  const perform = (action: VisitorAction): boolean => {
    if ('press' in action) {
      if (action.unless !== undefined && find(action.press, action.unless)) return true
      const control = find(`:is(${action.press}):not(:disabled)`, action.label)
      control?.scrollIntoView({ block: 'nearest' })
      control?.click()
      return control !== undefined
    }
    if ('comment' in action) {
      const field = find('.comments-new textarea')
      if (!(field instanceof HTMLTextAreaElement)) return false
      field.setRangeText(action.comment, 0, field.value.length)
      return field.dispatchEvent(new Event('input', { bubbles: true }))
    }
    const goal = findGoal()
    if (goal === undefined) return false
    const { editor, figure, from, end } = goal
    if ('figure' in action)
      editor.view.dispatch(editor.state.tr.insertText(action.figure, from, from + figure.length))
    else {
      editor.commands.setTextSelection(end)
      editor.view.dom.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }))
      editor.view.dispatch(editor.state.tr.insertText(action.goal))
    }
    return true
  }

  const pathOf = (view: DemoView): string =>
    location.pathname.split('/').slice(0, 3).join('/') + (view === 'table' ? '/table' : '')

  /** Takes one step towards a view, and says whether that is shown. Tabs load after they are opened. */
  const arrange = (view: DemoView): boolean => {
    const path = pathOf(view)
    const goal = find(view === 'table' ? `[data-row^="${block} "]` : `[data-id="${block}"]`)
    const closeSheet = find('.comment-sheet-head > button:last-child')
    // The controls load after the text.
    if (!find('.stage-bar')) return false
    if (location.pathname !== path) find(`a[href="${path}"]`)?.click()
    else if (closeSheet !== undefined) closeSheet.click()
    else if (goal?.offsetParent) {
      const heading = [...root.querySelectorAll('.tiptap :is(h1, h2, h3)')].findLast(
        (one) => one.compareDocumentPosition(goal) === Node.DOCUMENT_POSITION_FOLLOWING,
      )
      const shown = view === 'heading' ? heading : goal
      // A phone's writing tools cover the chair's buttons.
      if (innerWidth < PHONE_WIDTH && find('.stage-actions .primary')) find('.tiptap')?.blur()
      // The typed goal's row comes below this one.
      shown?.scrollIntoView({ block: view === 'table' ? 'start' : 'center' })
      return true
    }
    return view !== 'table' && find('.tiptap [data-id]') !== undefined && goal === undefined
  }

  let view: DemoView | undefined
  let isArranged = false
  let actions: VisitorAction[] = []
  addEventListener('message', ({ origin, data }: MessageEvent<FrameCommand>) => {
    if (origin !== page) return
    if (data === 'end') erase()
    else if ('view' in data) [view, isArranged] = [data.view, false]
    else if ('actions' in data) {
      actions = data.actions
      if (actions.length > 0) isArranged = false
    } else if (isOnline !== data.isOnline) {
      isOnline = data.isOnline
      dispatchEvent(new Event(isOnline ? 'online' : 'offline'))
    }
  })

  // Once the visitor acts in the right tab, arranging would close her sheet or move the text under her pointer.
  const stopArranging = (): void => {
    if (view !== undefined && location.pathname === pathOf(view) && find('.stage-bar')) isArranged = true
  }
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, stopArranging, { capture: true })

  /** Slow enough for a visitor to follow the actions. */
  const TICK_MS = 400
  setInterval(() => {
    if (view !== undefined && !isArranged) isArranged = arrange(view)
    else if (actions[0] !== undefined && perform(actions[0])) actions.shift()
    if (!find('.tiptap [data-id]')) return
    const hasConflict = find('.conflict-marker') !== undefined
    parent.postMessage({ figure: findGoal()?.figure ?? '', hasConflict, view } satisfies FrameReport, page)
  }, TICK_MS)
}
