/**
 * 设置 without scripts, for a computer whose browser cannot run the app: enough to hand over to a phone. The secret is in
 * the query, and alone protects the forms, because old browsers send no Origin with them.
 */
import { type Context, Hono } from 'hono'
import { html } from 'hono/html'
import { renderSVG } from 'uqr'
import { z } from 'zod'
import { Locale } from '#shared/record/reminders/robot.ts'
import { settingsChanges, type SettingsStatus } from '#shared/plugins/office/settings.ts'
import { PLAIN_SETTINGS } from '#shared/wire/routes/server.ts'
import { PLAIN_WORDS, type PlainWords } from './plainWords.ts'
import { type LauncherAccess, isSecret } from './running.ts'
import type { SettingsActions } from './settingsActions.ts'

type Markup = ReturnType<typeof html>
type View = { lang: string; words: PlainWords; url: (lang?: string) => string }

const Form = z.discriminatedUnion('action', [
  z.object({ action: z.enum(['open', 'close', 'stop']) }),
  settingsChanges.login.extend({ action: z.literal('login') }),
])

function viewOf(c: Context): View {
  const key = c.req.query('key') ?? ''
  const chosen = Locale.shape.lang.catch('zh-Hans').parse(c.req.query('lang'))
  const url = (lang: string = chosen): string => `${PLAIN_SETTINGS}?${new URLSearchParams({ key, lang })}`
  return { lang: chosen, words: PLAIN_WORDS[chosen], url }
}

const page = ({ lang, words }: View, body: Markup): Markup =>
  html`<!doctype html>
    <html lang="${lang}">
      <meta charset="utf-8" />
      <title>${words.title}</title>
      <body style="max-width: 36em; margin: 2em auto; padding: 0 1em; font: 16px/1.6 sans-serif">
        <h1>${words.title}</h1>
        ${body}
      </body>
    </html>`

const button = ({ url }: View, label: string, action: string, chair = ''): Markup =>
  html`<form method="post" action="${url()}">
    <input type="hidden" name="action" value="${action}" />
    <input type="hidden" name="chair" value="${chair}" />
    <p><button style="font: inherit; padding: 0.3em 1em">${label}</button></p>
  </form>`

function linkCard({ words }: View, about: string, link: string): Markup {
  const image = `data:image/svg+xml,${encodeURIComponent(renderSVG(link, { border: 2 }))}`
  return html`<p>${about}</p>
    <img alt="${words.qr}" src="${image}" width="220" height="220" />
    <p style="word-break: break-all"><code>${link}</code></p>`
}

/** A link for this computer, at the address that a phone can open. */
function atOffice(link: string, address: string): string {
  const { pathname, hash } = new URL(link)
  return address + pathname + hash
}

function officePart(view: View, { office, home, hasCommittee, chairs }: SettingsStatus): Markup {
  const { words } = view
  const [address] = office.addresses
  const toggle = office.isOpen
    ? html`<p>${words.open}</p>
        ${button(view, words.turnOff, 'close')}`
    : html`<p>${words.closed}</p>
        ${button(view, words.turnOn, 'open')}`
  if (address === undefined) return html`${toggle}${office.isOpen && html`<p>${words.noNetwork}</p>`}`
  return html`${toggle}
    ${hasCommittee ? linkCard(view, words.address, address) : linkCard(view, words.start, atOffice(home, address))}
    <p>${office.visitedAt === null ? words.notVisited : words.visited}</p>
    ${chairs.length > 0 && html`<h2>${words.chair}</h2>`}
    ${chairs.map(({ id, name }) => button(view, words.signIn(name), 'login', id))}`
}

function settingsPage(view: View, status: SettingsStatus, hasFailed = false): Markup {
  const { words, url } = view
  const languages = Object.entries(PLAIN_WORDS).map(
    ([lang, { name }]) => html`<a lang="${lang}" href="${url(lang)}" style="margin-right: 1em">${name}</a>`,
  )
  return page(
    view,
    html`<p>${words.lead}</p>
      <h2>${words.office}</h2>
      ${hasFailed && html`<p role="alert"><strong>${words.failed}</strong></p>`} ${officePart(view, status)}
      <h2>${words.stop}</h2>
      <p>${words.stopBody}</p>
      ${button(view, words.stop, 'stop')}
      <p>${languages}</p>`,
  )
}

export function plainSettings(
  access: LauncherAccess,
  actions: SettingsActions,
  onFault: (cause: unknown) => void,
): Hono {
  const app = new Hono()
  app.use(PLAIN_SETTINGS, async (c, next) => {
    const view = viewOf(c)
    c.header('cache-control', 'no-store')
    if (isSecret(access, c.req.query('key') ?? '')) return next()
    return c.html(page(view, html`<p>${view.words.expired}</p>`), 401)
  })
  app.get(PLAIN_SETTINGS, async (c) => c.html(settingsPage(viewOf(c), await actions.status())))
  app.post(PLAIN_SETTINGS, async (c) => {
    const view = viewOf(c)
    const { words, url } = view
    const { changes } = actions
    const form = Form.safeParse(await c.req.parseBody()).data
    if (form === undefined) return c.redirect(url(), 303)
    if (form.action === 'stop') {
      await changes.stop({})
      return c.html(page(view, html`<p>${words.stopped}</p>`))
    }
    if (form.action === 'login') {
      const [address] = (await actions.status()).office.addresses
      const link = address && (await changes.login(form))?.link
      if (!address || !link) return c.redirect(url(), 303)
      const card = linkCard(view, words.login, atOffice(link, address))
      return c.html(page(view, html`${card}<a href="${url()}">${words.back}</a>`))
    }
    await changes.office({ on: form.action === 'open' })
    return c.redirect(url(), 303)
  })
  app.onError(async (cause, c) => {
    onFault(cause)
    return c.html(settingsPage(viewOf(c), await actions.status(), true), 500)
  })
  return app
}
