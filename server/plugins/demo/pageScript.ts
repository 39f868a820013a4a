import type { StepActions } from './actions.ts'
import type { FrameCommand, FrameReport, DemoView } from './frameScript.ts'
import type { DemoProgress } from './scene.ts'
import type { DemoStep, DemoWords } from './words.ts'

/** What the page polls for. `clash` describes the open conflict. */
export type PageState = Omit<DemoProgress, 'clash'> & { plan: string; clash: string | null }

export type PageSettings = Pick<DemoWords, 'prompts'> & {
  plan: string
  buttons: Partial<Record<DemoStep, string>> & { act: string }
  /** What the prompts' braces stand for. */
  terms: Record<string, string>
  actions: StepActions
}

/** Runs the demo's page in the browser. It is sent as its own source, so it may use nothing outside itself. */
export function pageScript({ plan, prompts, buttons, terms, actions }: PageSettings): void {
  const POLL_MS = 400
  /** From these widths the app has its margin (Beside.tsx), and the last look beside the vote's form (SubmitDialog.tsx). */
  const [MARGIN_WIDTH, LOOK_WIDTH] = [940, 900]
  const [CHAIR, MEMBER] = [0, 1]
  const ON_PHONE = new Set<DemoStep | undefined>(['comment', 'offline', 'edit'])
  /** The steps of each item in the list. */
  const CHAPTERS: DemoStep[][] = [
    ['goal', 'row'],
    ['comment', 'readMargin', 'readSheet'],
    ['offline', 'edit', 'reconnect', 'choose', 'lost'],
    ['adopt', 'adoptNarrow', 'voting'],
    ['adopted', 'paper'],
  ]

  const { body } = document
  const all = <T extends HTMLElement>(selector: string): T[] => [...body.querySelectorAll<T>(selector)]
  const frames = all<HTMLIFrameElement>('.demo-screen iframe')
  const switches = all<HTMLInputElement>('[role="switch"]')
  const [prompt] = all('[role="status"]')
  const [act] = all<HTMLButtonElement>('#act')
  const [paper] = all<HTMLIFrameElement>('#paper')
  if (prompt === undefined || act === undefined || paper === undefined) return
  /** From each frame, once it has loaded. */
  const reports: (FrameReport | undefined)[] = [undefined, undefined]
  /** The view that each frame was last asked for. */
  const views: (DemoView | undefined)[] = []
  let state: PageState | undefined
  let step: DemoStep | undefined
  /** The goal's figure when both were last online. */
  let shared = ''
  let hasSeenRow = false
  /** A second press of "Do it for me" would type the goal twice. */
  let isTypingGoal = false

  const tell = (index: number, command: FrameCommand): void => {
    const frame = frames[index]
    frame?.contentWindow?.postMessage(command, new URL(frame.src).origin)
  }
  const isApart = (): boolean => switches.some(({ checked }) => checked)
  const figureFor = (index: number): string => String(Number(shared) + (index === CHAIR ? 5 : 10))
  const actor = (): number => (ON_PHONE.has(step) ? MEMBER : CHAIR)

  const viewOf = (index: number, now: DemoStep): DemoView => {
    if (CHAPTERS[1]?.includes(now)) return 'heading'
    return index === MEMBER && CHAPTERS[0]?.includes(now) ? 'table' : 'text'
  }

  const stepApart = (): DemoStep => {
    const figures = reports.map((report) => report?.figure ?? shared)
    if (shared === '' && !reports.includes(undefined)) return isApart() ? 'reconnect' : 'lost'
    if (isApart()) {
      // One digit of the suggested figure is an edit under way.
      const isTyping = figures.some((figure, index) => figureFor(index).slice(0, -1).startsWith(figure))
      return new Set([shared, ...figures]).size === 3 && !isTyping ? 'reconnect' : 'edit'
    }
    // The server hears of the conflict a moment after the merge.
    const isMerging = new Set(figures).size > 1 || reports.some((report) => report?.hasConflict)
    return step === 'reconnect' && isMerging ? step : 'offline'
  }

  const currentStep = (now: PageState): DemoStep => {
    const width = frames[CHAIR]?.clientWidth ?? 0
    if (now.paper !== null) return paper.hidden ? 'adopted' : 'paper'
    if (now.isVoting) return 'voting'
    const isDiscussed = now.hasGoal && now.hasComment && !now.hasOpenComment
    if (isDiscussed && !now.hasChosen && now.clash === null) return stepApart()
    if (isApart()) return 'reconnect'
    if (now.clash !== null) return 'choose'
    if (!now.hasGoal) return 'goal'
    if (!now.hasComment) return hasSeenRow ? 'comment' : 'row'
    if (now.hasOpenComment) return width >= MARGIN_WIDTH ? 'readMargin' : 'readSheet'
    return width >= LOOK_WIDTH ? 'adopt' : 'adoptNarrow'
  }

  const showDevice = (shown: number): void => {
    for (const [index, device] of all('.demo-device').entries())
      device.toggleAttribute('data-active', index === shown)
  }

  const showPrompt = (text: string): void => {
    const values: Record<string, string> = {
      ...terms,
      clash: state?.clash ?? '',
      from: shared,
      chairFigure: figureFor(CHAIR),
      memberFigure: figureFor(MEMBER),
    }
    const parts = text.replaceAll(/\{(\w+)\}/gu, (_, name: string) => values[name] ?? '').split('**')
    // Writing it again would drop a selection, and have a screen reader repeat it.
    if (prompt.textContent === parts.join('')) return
    prompt.replaceChildren(
      ...parts.map((textContent, index) =>
        index % 2 === 0 ? textContent : Object.assign(document.createElement('b'), { textContent }),
      ),
    )
  }

  const render = (): void => {
    if (state === undefined) return
    const next = currentStep(state)
    if (next !== step) {
      tell(actor(), { actions: [] })
      step = next
      isTypingGoal = false
      showDevice(actor())
      // The marker and the vote's button must be in view, whatever the chair did before.
      if (next === 'choose' || next === 'adoptNarrow') tell(CHAIR, { view: 'text' })
    }
    // A view is asked for once and with its prompt, so that it cannot undo what the visitor does next.
    for (const [index, report] of reports.entries()) {
      const view = viewOf(index, next)
      if (report === undefined || views[index] === view) continue
      views[index] = view
      tell(index, { view })
    }
    showPrompt(prompts[next])
    const done = [state.hasGoal, state.hasComment, state.hasChosen, state.paper !== null, paper.srcdoc !== '']
    for (const [index, tick] of all('.demo-steps [role="img"]').entries()) tick.hidden = !done[index]
    for (const [index, item] of all('.demo-steps li').entries())
      item.ariaCurrent = CHAPTERS[index]?.includes(next) ? 'step' : null
    const label = buttons[next] ?? buttons.act
    if (act.textContent !== label) act.textContent = label
    act.hidden = next === 'voting' || next === 'lost'
    const isLoading = reports.includes(undefined) && state.paper === null
    act.disabled = isLoading || isTypingGoal
    for (const input of switches) input.disabled = isLoading
    for (const devices of all('.demo-devices')) devices.inert = next === 'paper'
  }

  const setOnline = async (index: number, isOnline: boolean): Promise<void> => {
    await fetch(`/devices/${index}/${isOnline ? 'online' : 'offline'}`, { method: 'POST' })
    tell(index, { isOnline })
    render()
  }

  for (const [index, input] of switches.entries())
    input.addEventListener('change', () => void setOnline(index, !input.checked))
  for (const [index, button] of all('.demo-device button').entries())
    button.addEventListener('click', () => showDevice(index))

  act.addEventListener('click', () => {
    if (step === 'row') hasSeenRow = true
    else if (step === 'offline') switches[MEMBER]?.click()
    else if (step === 'reconnect')
      for (const input of switches.filter(({ checked }) => checked)) input.click()
    else if (step === 'edit')
      for (const index of frames.keys()) tell(index, { actions: [{ figure: figureFor(index) }] })
    else if (step === 'adopted' || step === 'paper') {
      paper.srcdoc ||= state?.paper ?? ''
      paper.hidden = step === 'paper'
    } else if (step !== undefined) {
      tell(actor(), { view: viewOf(actor(), step) })
      tell(actor(), { actions: actions[step] ?? [] })
      isTypingGoal = step === 'goal'
    }
    render()
  })

  addEventListener('message', ({ source, data }: MessageEvent<FrameReport>) => {
    const index = frames.findIndex(({ contentWindow }) => contentWindow === source)
    if (index < 0 || step === undefined) return
    // A reloaded frame has forgotten its view.
    if (data.view === undefined) views[index] = undefined
    reports[index] = data
    if (index === CHAIR && !isApart()) shared = data.figure
    render()
  })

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
    state = next
    render()
    setTimeout(() => void poll(), POLL_MS)
  }
  void poll()
}
