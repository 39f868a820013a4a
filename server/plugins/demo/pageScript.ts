import type { FrameCommand, FrameReport, View } from './frameScript.ts'

/** What the page polls for. `paper`, `months` and `clash` are markup. */
export type PageState = {
  plan: string
  paper: string
  hasNewBudget: boolean
  months: string
  clash: string | null
  isResolved: boolean
}

type Settings = { plan: string; original: string; figures: string[]; budget: string }

/** Runs the demo's page in the browser. It is sent as its own source, so it may use nothing outside itself. */
export function pageScript({ plan, original, figures, budget }: Settings): void {
  const POLL_MS = 400
  /** Below this width the app has its phone layout, so a narrower frame is scaled down. */
  const MIN_FRAME_WIDTH = 780
  const STEP = { editCell: 0, cellEdited: 1, goOffline: 2, edit: 3, reconnect: 4, choose: 5, resolved: 6 }

  const { body } = document
  const all = <T extends HTMLElement>(selector: string): T[] => [...body.querySelectorAll<T>(selector)]
  const frames = all<HTMLIFrameElement>('iframe')
  const switches = all<HTMLInputElement>('[role="switch"]')
  const prompts = all('[role="status"] > p')
  const [act] = all<HTMLButtonElement>('#act')
  const [paper] = all('#paper')
  if (act === undefined || paper === undefined) return
  /** The figure in each frame, once it has loaded. */
  const seen: (string | undefined)[] = [undefined, undefined]
  let state: PageState | undefined
  let step = STEP.editCell

  const tell = (index: number, command: FrameCommand): void => {
    const frame = frames[index]
    frame?.contentWindow?.postMessage(command, new URL(frame.src).origin)
  }

  const currentStep = (): number => {
    if (state?.clash) return STEP.choose
    if (state?.isResolved === true) return STEP.resolved
    const isOffline = switches.map(({ checked }) => checked)
    if (isOffline.includes(true) && new Set([original, ...seen]).size === 3) return STEP.reconnect
    if (!isOffline.includes(false)) return STEP.edit
    if (step < STEP.goOffline && !isOffline.includes(true))
      return state?.hasNewBudget === true ? STEP.cellEdited : STEP.editCell
    // The conflict is recorded a moment after the merge.
    return step === STEP.reconnect ? step : STEP.goOffline
  }

  const views = (): View[] => (step < STEP.goOffline ? ['text', 'table'] : ['comments', 'text'])

  const render = (): void => {
    step = currentStep()
    for (const main of all('.demo')) main.toggleAttribute('data-table', step < STEP.goOffline)
    for (const [index, prompt] of prompts.entries()) prompt.hidden = index !== step
    // The list has one item for both steps of the cell.
    for (const [index, item] of all('.demo-steps li').entries())
      item.ariaCurrent = index === Math.max(0, step - 1) ? 'step' : null
    act.textContent = act.dataset[{ [STEP.cellEdited]: 'next', [STEP.choose]: 'show' }[step] ?? 'do'] ?? ''
    act.hidden = step === STEP.resolved
    for (const control of [act, ...switches]) control.disabled = seen.includes(undefined)
  }

  /** Marks the cells that differ from the last paper's, and scrolls to the first of them or else to the table. */
  const showPaper = (html: string): void => {
    const before = all('#paper td').map(({ textContent }) => textContent)
    paper.innerHTML = html
    const cells = all('#paper td')
    const changed = cells.filter(({ textContent }, index) => textContent !== (before[index] ?? textContent))
    for (const cell of changed) cell.toggleAttribute('data-changed', true)
    if (before.length === 0) paper.scrollTop = all('#paper table').at(-1)?.offsetTop ?? 0
    changed[0]?.scrollIntoView({ block: 'center' })
  }

  const setOnline = async (index: number, isOnline: boolean): Promise<void> => {
    await fetch(`/devices/${index}/${isOnline ? 'online' : 'offline'}`, { method: 'POST' })
    tell(index, { isOnline })
    render()
  }

  for (const [index, input] of switches.entries())
    input.addEventListener('change', () => void setOnline(index, !input.checked))

  act.addEventListener('click', () => {
    if (step === STEP.editCell) tell(1, { budget })
    else if (step === STEP.cellEdited) {
      step = STEP.goOffline
      render()
    } else if (step === STEP.choose) tell(1, 'review')
    else if (step === STEP.edit) for (const [index, figure] of figures.entries()) tell(index, { figure })
    else
      for (const input of switches.filter(({ checked }) => checked === (step === STEP.reconnect)))
        input.click()
  })

  addEventListener('message', ({ source, data }: MessageEvent<FrameReport>) => {
    const index = frames.findIndex(({ contentWindow }) => contentWindow === source)
    const view = views()[index]
    if (view === undefined) return
    if (data.view !== view) return tell(index, { view })
    if (seen[index] === data.figure) return
    seen[index] = data.figure
    render()
  })

  const scaling = new ResizeObserver(() => {
    for (const screen of all('.demo-screen'))
      screen.style.setProperty('--scale', String(Math.min(1, screen.clientWidth / MIN_FRAME_WIDTH)))
  })
  scaling.observe(document.documentElement)

  const poll = async (): Promise<void> => {
    const next = await fetch('/state')
      .then((response): Promise<PageState> => response.json())
      .catch(() => null)
    if (next === null) {
      for (const index of frames.keys()) tell(index, 'end')
      for (const main of all('main')) main.hidden = main.id !== 'ended'
      return
    }
    // Another tab has started again.
    if (next.plan !== plan) return location.reload()
    if (JSON.stringify(next) !== JSON.stringify(state)) {
      if (next.paper !== state?.paper) showPaper(next.paper)
      state = next
      for (const months of all('#months')) months.innerHTML = next.months
      for (const prompt of prompts.slice(STEP.choose, STEP.resolved)) prompt.innerHTML = next.clash ?? ''
      render()
    }
    setTimeout(() => void poll(), POLL_MS)
  }
  void poll()
}
