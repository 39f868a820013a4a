/** The markup of the demo's page. It takes its colours and buttons from the app's stylesheet. */
import { html, raw } from 'hono/html'
import { actionsOf } from './actions.ts'
import type { Device } from './device.ts'
import { pageScript, type PageSettings, type PageState } from './pageScript.ts'
import type { DemoProgress, Scene } from './scene.ts'
import { DEMO_WORDS } from './words.ts'

type Markup = ReturnType<typeof html>

const STYLE = `
[hidden] { display: none !important }
.demo { display: grid; grid-template: auto auto minmax(0, 1fr) / minmax(0, 1fr); gap: 6px; height: 100dvh; padding: 4px }
.demo h1, .demo p { margin: 0 }
.demo h1 { padding-left: 14px; font-size: var(--text-md) }
.demo-steps { display: flex; flex: 1; flex-wrap: wrap; gap: 0 20px; margin: 0; padding: 0 14px; list-style-position: inside; color: var(--ink-soft); font-size: var(--text-sm) }
.demo-steps [aria-current] { color: var(--ink); font-weight: 700 }
.demo-steps [role='img'] { color: var(--good) }
.demo-guide { display: grid; grid-template-columns: 1fr auto; align-items: center; gap: 12px; min-height: 66px; padding: 6px 14px; border-radius: var(--radius); background: var(--info-soft) }
.demo-guide p { white-space: pre-line }
/* The phone gives way first, so that the computer has the 940 px of a margin from 1280 px on. */
.demo-devices { display: grid; grid-area: 3 / 1; grid-template-columns: minmax(0, 1fr) clamp(322px, 100% - 950px, 392px); gap: 6px }
.demo-device { display: grid; grid-template: auto minmax(0, 1fr) / minmax(0, 1fr); overflow: clip; border: var(--border-strong); border-radius: var(--radius); background: var(--paper) }
.demo-device > .row { padding: 4px 12px; background: var(--fill); font-size: var(--text-sm) }
.demo-device[data-active] > .row { background: var(--info-soft) }
.demo-device button { display: none }
.demo-device:has(:checked) > .row { background: var(--warn-soft); color: var(--warn) }
.demo-device label { flex: none; font-weight: 600; cursor: pointer }
.demo-device input { appearance: none; width: 38px; height: 22px; margin: 0; border-radius: 11px; cursor: pointer; background: radial-gradient(circle, var(--paper) 8px, transparent 9px) left / 22px no-repeat var(--line-strong) }
.demo-device input:checked { background-color: var(--warn); background-position: right }
.demo-screen { position: relative; overflow: clip }
.demo-screen iframe { position: absolute; width: 100%; height: 100%; border: 0 }
#paper { z-index: 1; grid-area: 3 / 1; width: 100%; height: 100%; border: var(--border-strong); border-radius: var(--radius); background: white }
@media (width < 1100px) {
  .demo h1 { flex: 1 }
  .demo > form { gap: 0 }
  .demo-steps { order: 1; flex-basis: 100%; column-gap: 12px }
}
/* One screen at a time. The other keeps a size, so that it keeps its place in the text. */
@media (width < 720px) {
  .demo, .demo button { font-size: var(--text-sm) }
  .demo h1 { padding: 0 }
  .demo button { padding-inline: 6px }
  .demo-steps { padding: 0; font-size: var(--text-xs) }
  .demo-guide { gap: 6px; padding-inline: 8px }
  #act { max-width: 5em; white-space: normal; line-height: 1.2 }
  .demo-devices { display: flex; flex-direction: column }
  .demo-device[data-active] { flex: 1 }
  .demo-device:not([data-active]) iframe { height: 60dvh; visibility: hidden }
  .demo-device:not([data-active]) button { display: block; flex: none; min-height: 28px }
}
`

export function pageState({ plan, language }: Scene, { clash, ...progress }: DemoProgress): PageState {
  if (clash === null) return { ...progress, plan, clash }
  const words = DEMO_WORDS[language]
  const { theirs, ours, plain } = clash
  const isNewFigure = [theirs, ours].every((version) => /^\d/u.test(version) && version !== plain)
  return { ...progress, plan, clash: words.clash(clash) + (isNewFigure ? words.plain(plain) : '') }
}

export function demoPage(
  { language, plan, seats }: Scene,
  devices: readonly Device[],
  appStyle: string,
): Markup {
  const words = DEMO_WORDS[language]
  const { prompts, buttons, labels, goal } = words
  const [chair = '', member = ''] = seats.map(({ name }) => name)
  const terms = { ...labels, goal, chair, member }
  const settings: PageSettings = { plan, prompts, buttons, terms, actions: actionsOf(words) }
  const frames = devices.map(
    ({ origin, seat }, index) =>
      html`<section class="demo-device" aria-label="${seat?.name}">
        <div class="row nowrap">
          <span class="grow"><b>${seat?.name}</b> · ${words.roles[index]}</span>
          <button class="link">${words.show}</button>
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
      <main class="demo">
        <form class="row" method="post">
          <h1>${words.title}</h1>
          <ol class="demo-steps">
            ${words.steps.map((step) => html`<li>${step} <span role="img" aria-label="${words.done}" hidden>✓</span></li>`)}
          </ol>
          <button class="quiet" formaction="/restart/${language === 'en' ? 'zh' : 'en'}">
            ${words.otherLanguage}
          </button>
          <button class="quiet" formaction="/restart/${language}">${words.restart}</button>
          <button class="quiet" formaction="/end">${words.end}</button>
        </form>
        <div class="demo-guide">
          <p role="status"></p>
          <button id="act" class="primary" disabled>${buttons.act}</button>
        </div>
        <div class="demo-devices">${frames}</div>
        <iframe id="paper" title="${words.paper}" sandbox="allow-same-origin" hidden></iframe>
      </main>
      <main id="ended" class="card-page" hidden><p class="card">${words.ended}</p></main>
      ${raw(`<script>(${pageScript.toString()})(${JSON.stringify(settings)})</script>`)}
    </html>`
}
