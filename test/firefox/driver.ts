/** Drives stock browsers with Puppeteer, because Playwright needs its own build of Firefox. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Editor } from '@tiptap/core'
import { launch, type LaunchOptions, type Page } from 'puppeteer-core'
import { expect, onTestFinished, vi } from 'vitest'
import { LoginMade } from '#shared/wire/api.ts'
import { SWITCHES } from '../harness/browser.ts'
import type { Person } from '../harness/relayProcess.ts'

/** The name that the browsers map to loopback. They resolve no other. */
export const HOST = 'gongni.test'
export const EDITOR = '.tiptap[contenteditable="true"]'

const PATHS = { Firefox: '/usr/bin/firefox-esr', Chromium: '/usr/bin/chromium' }
const CONTROLS = 'button, a, label, [role=menuitem], [role=option]'
const WAIT = { timeout: 60_000, interval: 200 }

export type BrowserName = keyof typeof PATHS
export const hasBrowser = (name: BrowserName): boolean => existsSync(PATHS[name])

export const loginLink = async (person: Person): Promise<string> =>
  LoginMade.parse(await (await person.request('POST', '/me/logins')).json()).link

/** The page of one run of a browser. */
export class Tab {
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  /** The text of the elements that match, without colleagues' carets and chips. */
  text(selector: string): Promise<string> {
    return this.page.$$eval(selector, (all) =>
      all
        .map((element) => {
          const copy = element.cloneNode(true) as Element
          for (const widget of copy.querySelectorAll('.chips, [class^="collaboration-carets"]'))
            widget.remove()
          return copy.textContent.replaceAll('\u2060', '')
        })
        .join('\n'),
    )
  }

  shows(selector: string, text: string): Promise<void> {
    return vi.waitFor(
      async () => expect(await this.text(selector), await this.text('body')).toContain(text),
      WAIT,
    )
  }

  /** Clicks, with the mouse, the enabled and uncovered control in `scope` whose name starts so. */
  async click(name: string, scope = 'body'): Promise<void> {
    const find = (): Promise<{ x: number; y: number } | undefined> =>
      this.page.$$eval(
        `${scope} :is(${CONTROLS}):not(:disabled, [aria-disabled=true])`,
        (all, wanted) => {
          for (const control of all) {
            if (!(control.ariaLabel ?? control.textContent).trim().startsWith(wanted)) continue
            control.scrollIntoView({ block: 'nearest' })
            const { left, top, width, height } = control.getBoundingClientRect()
            const [x, y] = [left + width / 2, top + height / 2]
            if (control.contains(document.elementFromPoint(x, y))) return { x, y }
          }
          return undefined
        },
        name,
      )
    const { x, y } = await vi.waitFor(async () => {
      // Twice, because a dialog or a panel may still be moving.
      const [first, second] = [await find(), await find()]
      if (first === undefined) throw new Error(`no ${name} in ${scope}: ${await this.text(scope)}`)
      expect(second).toEqual(first)
      return first
    }, WAIT)
    await this.page.mouse.click(x, y)
  }

  /** Selects `text` where it follows `prefix`. Without `text`, puts the cursor after `prefix`. */
  async selectAfter(prefix: string, text = ''): Promise<void> {
    await this.shows(EDITOR, prefix + text)
    await this.page.$eval(
      EDITOR,
      (root, before, selected) => {
        const { editor } = root as Element & { editor: Editor }
        editor.state.doc.descendants((node, position) => {
          const at = node.isTextblock ? node.textContent.indexOf(before + selected) : -1
          const from = position + 1 + at + before.length
          if (at >= 0) editor.commands.setTextSelection({ from, to: from + selected.length })
        })
        editor.view.focus()
      },
      prefix,
      text,
    )
  }

  /** Types after `prefix`, without an input method. */
  async append(prefix: string, text: string): Promise<void> {
    await this.selectAfter(prefix)
    await this.page.keyboard.type(text)
  }

  /** Starts a comment on `text`, and waits until its box has the focus. */
  async startComment(prefix: string, text: string): Promise<void> {
    await this.selectAfter(prefix, text)
    await this.page.locator('.comment-button').click()
    await this.page.waitForSelector('textarea:focus')
  }

  /** Opens a login link. */
  async signIn(link: string): Promise<void> {
    await this.page.goto(link)
    await this.click('以“')
    await this.page.waitForFunction(() => location.pathname === '/')
  }

  quit(): Promise<void> {
    return this.page.browser().close()
  }
}

const optionsFor = (name: BrowserName, home: string): LaunchOptions =>
  name === 'Firefox'
    ? {
        browser: 'firefox',
        args: ['--width=1440', '--height=960'],
        extraPrefsFirefox: {
          'network.dns.localDomains': HOST,
          'network.dns.disabled': true,
          'network.proxy.type': 0,
          'intl.accept_languages': 'zh-CN',
          'ui.prefersReducedMotion': 1,
          'browser.download.folderList': 2,
          'browser.download.dir': join(home, 'downloads'),
          // Puppeteer's test mode fakes the focus, which an input method follows.
          'focusmanager.testmode': false,
        },
      }
    : {
        args: [
          ...SWITCHES,
          '--accept-lang=zh-CN',
          '--window-size=1440,960',
          // The input method's module is for GTK 3.
          '--gtk-version=3',
        ],
      }

/** Starts a browser with its profile and downloads in `home`. It is headless unless `screen` gives a display's variables. */
export async function startTab(
  name: BrowserName,
  home: string,
  screen?: Record<string, string>,
): Promise<Tab> {
  const browser = await launch({
    ...optionsFor(name, home),
    executablePath: PATHS[name],
    userDataDir: join(home, 'profile'),
    headless: screen === undefined,
    defaultViewport: null,
    timeout: 2 * WAIT.timeout,
    env: { PATH: process.env['PATH'], LANG: 'C.UTF-8', ...screen, HOME: home },
  })
  onTestFinished(async () => {
    if (browser.connected) await browser.close()
  })
  const page = await browser.newPage()
  page.setDefaultTimeout(WAIT.timeout)
  return new Tab(page)
}
