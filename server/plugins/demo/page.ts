/** The markup of the demo's page. It takes its colours and buttons from the app's stylesheet. */
import { html, raw } from 'hono/html'
import { documentHtml } from '#shared/documents/export/html.ts'
import type { Device } from './device.ts'
import { pageScript, type PageState } from './pageScript.ts'
import type { Progress, Scene } from './scene.ts'
import { WORDS } from './words.ts'

type Markup = ReturnType<typeof html>

const STYLE = `
[hidden] { display: none !important }
.demo { display: grid; grid-template: auto auto minmax(0, 1fr) auto / minmax(0, 1fr); gap: 8px; height: 100dvh; padding: 8px 12px }
.demo h1, .demo p, .demo-steps { margin: 0 }
.demo-guide { display: grid; grid-template-columns: auto 1fr auto; align-items: center; gap: 16px; min-height: 68px; padding: 6px 14px; border-radius: var(--radius); background: var(--info-soft) }
.demo-guide p { white-space: pre-line }
.demo-guide b { color: var(--accent) }
.demo-steps { display: grid; grid-template-rows: auto auto; grid-auto-flow: column; gap: 0 12px; padding: 0 16px 0 0; border-right: var(--border-strong); list-style-position: inside; color: var(--ink-soft); font-size: var(--text-sm) }
.demo-steps [aria-current] { color: var(--ink); font-weight: 700 }
.demo-devices { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 12px }
.demo-device { display: grid; grid-template-rows: auto minmax(0, 1fr); overflow: hidden; border: var(--border-strong); border-radius: var(--radius); background: var(--paper) }
.demo-device > .row { padding: 4px 12px; background: var(--fill) }
.demo-device:has(:checked) > .row { background: var(--warn-soft); color: var(--warn) }
.demo-device label { font-weight: 600; cursor: pointer }
.demo-device input { appearance: none; width: 38px; height: 22px; margin: 0; border-radius: 11px; cursor: pointer; background: radial-gradient(circle, var(--paper) 8px, transparent 9px) left / 22px no-repeat var(--line-strong) }
.demo-device input:checked { background-color: var(--warn); background-position: right }
/* While the table is shown, the paper takes the lower half of the chair's side. */
.demo:not([data-table]) .demo-paper, .demo[data-table] .demo-months { display: none }
.demo[data-table] { grid-template-rows: auto auto minmax(0, 1fr) }
.demo[data-table] .demo-devices { grid-template-rows: repeat(2, minmax(0, 1fr)); row-gap: 8px }
.demo[data-table] .demo-device:nth-child(2) { grid-area: 1 / 2 / 3 }
#paper { position: relative; overflow: auto; padding: 0 16px; font-size: 13px; line-height: 1.4 }
#paper table { min-width: 0; border-collapse: collapse }
#paper :is(td, th) { padding: 2px 4px; border: var(--border-strong) }
/* The last row has the total. */
#paper tbody tr:last-child { position: sticky; bottom: -1px; background: var(--paper); outline: var(--border-strong); outline-offset: -1px }
#paper [data-changed] { background: var(--warn-soft); color: var(--warn) }
.demo-screen { position: relative; overflow: clip }
.demo-screen iframe { position: absolute; width: calc(100% / var(--scale, 1)); height: calc(100% / var(--scale, 1)); border: 0; transform: scale(var(--scale, 1)); transform-origin: 0 0 }
#months, .demo-months { flex-wrap: nowrap; overflow: hidden; white-space: nowrap }
`

/** What each member is asked to write. */
const figuresFor = ({ figure }: Scene): [number, number] => [figure + 5, figure + 10]

const emphasised = (text: string): Markup =>
  html`${text.split('**').map((part, index) => (index % 2 === 1 ? html`<b>${part}</b>` : part))}`

export async function pageState(scene: Scene, progress: Progress): Promise<PageState> {
  const { paper, hasNewBudget, months, clash, isResolved } = progress
  const words = WORDS[scene.language]
  const monthName = new Intl.DateTimeFormat(words.tag, { month: 'short' })
  const chips = months.map(({ months: numbers, task }) => {
    const when = numbers.map((month) => monthName.format(new Date(2000, month - 1))).join(' ')
    return html`<span class="badge tone-neutral"><b>${when}</b>&nbsp;${task.split(/[，。]/u)[0]}</span>`
  })
  const isNew = clash !== null && ![clash.theirs, clash.ours].includes(clash.plain)
  const outcome =
    clash &&
    words.clash(clash) + words.plain(clash.plain) + (isNew ? words.nobodyWrote : words.stop) + words.choose
  return {
    plan: scene.plan,
    paper: documentHtml(paper),
    hasNewBudget,
    months: String(await html`${chips}`),
    clash: outcome && String(await emphasised(outcome)),
    isResolved,
  }
}

export function demoPage(scene: Scene, devices: readonly Device[], appStyle: string): Markup {
  const { language, plan, figure } = scene
  const words = WORDS[language]
  const figures = figuresFor(scene)
  const prompts = [
    words.editCell(words.newBudget),
    words.cellEdited,
    words.goOffline,
    words.edit(figure, ...figures),
    words.reconnect,
    '',
    words.resolved,
  ]
  const settings = { plan, original: String(figure), figures: figures.map(String), budget: words.newBudget }
  const frames = devices.map(
    ({ origin, seat }, index) =>
      html`<section class="demo-device" aria-label="${seat?.name}">
        <div class="row between">
          <span><b>${seat?.name}</b> · ${words.roles[index]}</span>
          <label class="row"
            >${words.offline}<input type="checkbox" role="switch" autocomplete="off" disabled
          /></label>
        </div>
        <div class="demo-screen">
          <iframe
            title="${seat?.name}"
            src="${origin}/plan/${plan}"
            allow="clipboard-write; fullscreen"
          ></iframe>
        </div>
      </section>`,
  )
  return html`<!doctype html>
    <html lang="${words.tag}">
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <title>${words.title}</title>
      ${raw(`<style>${appStyle}${STYLE}</style>`)}
      <main class="demo" data-table>
        <form class="row" method="post">
          <h1>${words.title}</h1>
          <p class="soft grow">${words.intro}</p>
          <button class="quiet" formaction="/restart/${language === 'en' ? 'zh' : 'en'}">
            ${words.otherLanguage}
          </button>
          <button class="quiet" formaction="/restart/${language}">${words.restart}</button>
          <button class="quiet" formaction="/end">${words.end}</button>
        </form>
        <div class="demo-guide">
          <ol class="demo-steps">
            ${words.steps.map((step) => html`<li>${step}</li>`)}
          </ol>
          <div role="status">${prompts.map((prompt) => html`<p hidden>${emphasised(prompt)}</p>`)}</div>
          <button
            id="act"
            class="primary"
            data-do="${words.doIt}"
            data-show="${words.showIt}"
            data-next="${words.next}"
            disabled
          ></button>
        </div>
        <div class="demo-devices">
          ${frames}
          <section class="demo-device demo-paper" aria-label="${words.paper}">
            <div class="row"><b>${words.paper}</b></div>
            <article id="paper" class="frozen-text" tabindex="0"></article>
          </section>
        </div>
        <div class="row small demo-months">
          <span class="soft">${words.months}</span><span id="months" class="row"></span>
        </div>
      </main>
      <main id="ended" class="card-page" hidden><p class="card">${words.ended}</p></main>
      ${raw(`<script>(${pageScript.toString()})(${JSON.stringify(settings)})</script>`)}
    </html>`
}
