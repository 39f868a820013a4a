/** Reads and operates the page in WebKit, with real key and mouse events. */
import { expect, vi } from 'vitest'
import type { BrowserProcess } from './browserProcess.ts'

const WAIT = { timeout: 60_000, interval: 200 }
const EDITOR = '.tiptap[contenteditable="true"]'

const callOf = (work: (arg: never) => unknown, arg: unknown): string =>
  `(${String(work)})(${JSON.stringify(arg)})`

type Target = { selector: string; text: string }

declare global {
  /** Whether the next click lands on what `aimAt` found. */
  var isHit: Promise<boolean>
}

/** The middle of the first enabled match, unless something covers it. Runs in the page. */
function aimAt({ selector, text }: Target): { x: number; y: number } | null {
  const target = [...document.querySelectorAll(selector)].find(
    (one) => one.checkVisibility() && !one.matches(':disabled') && one.textContent.includes(text),
  )
  if (target === undefined) return null
  target.scrollIntoView({ block: 'nearest' })
  const { left, top, width, height } = target.getBoundingClientRect()
  const [x, y] = [left + width / 2, top + height / 2]
  if (!target.contains(document.elementFromPoint(x, y))) return null
  globalThis.isHit = new Promise((resolve) => {
    const once = { capture: true, once: true }
    const onPress = (press: Event): void => {
      const isOnTarget = press.composedPath().includes(target)
      // A release that misses sends its click to a common ancestor.
      const onRelease = (release: Event): void =>
        resolve(isOnTarget && (!target.isConnected || release.composedPath().includes(target)))
      addEventListener('pointerup', onRelease, once)
    }
    addEventListener('pointerdown', onPress, once)
  })
  return { x, y }
}

/** Runs in the page. */
function selectEndOf(words: string): boolean {
  const editor = document.querySelector<HTMLElement>('.tiptap') ?? document.body
  editor.focus()
  const walker = document.createTreeWalker(editor, NodeFilter.SHOW_TEXT)
  let before = ''
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const at = (before + node.textContent).indexOf(words)
    if (at >= 0) {
      getSelection()?.collapse(node, at + words.length - before.length)
      return true
    }
    before += node.textContent
  }
  return false
}

/** Runs in the page. */
const isFocused = (selector: string): boolean => Boolean(document.activeElement?.closest(selector))

/** Resolves when the page has had this many keys. Runs in the page. */
async function keysReleased(count: number): Promise<void> {
  for (let left = count; left > 0; left--)
    await new Promise((resolve) => addEventListener('keyup', resolve, { capture: true, once: true }))
}

/** One run of the browser. */
export class WebKitWindow {
  readonly browser: BrowserProcess

  constructor(browser: BrowserProcess) {
    this.browser = browser
  }

  goto(url: string): Promise<void> {
    return this.browser.send('goto', url)
  }

  evaluate<T, Arg>(work: (arg: Arg) => T | Promise<T>, arg?: Arg): Promise<T> {
    return this.browser.send('evaluate', callOf(work, arg))
  }

  async resize(width: number): Promise<void> {
    await this.browser.send('resize', width)
    await expect.poll(() => this.evaluate(() => innerWidth)).toBe(width)
  }

  /** Runs a function before the scripts of each later page. */
  addInitScript<Arg>(work: (arg: Arg) => void, arg: Arg): Promise<void> {
    return this.browser.send('addInitScript', callOf(work, arg))
  }

  /** The text of all elements that match. */
  text(selector: string): Promise<string> {
    return this.evaluate(
      (query) => Array.from(document.querySelectorAll(query), (one) => one.textContent).join('\n'),
      selector,
    )
  }

  /** Waits until an element contains the text. */
  shows(selector: string, text: string): Promise<void> {
    return vi.waitFor(async () => {
      expect(await this.text(selector), await this.text('#root')).toContain(text)
    }, WAIT)
  }

  /** Waits until the editable text has these words. */
  showsText(words: string): Promise<void> {
    return this.shows(EDITOR, words)
  }

  /** Clicks the first element that matches and has this text, once that is possible. */
  click(selector: string, text = ''): Promise<void> {
    return vi.waitFor(async () => {
      const point = await this.evaluate(aimAt, { selector, text })
      if (point === null) throw new Error(`no ${selector} with "${text}" in: ${await this.text('#root')}`)
      await this.browser.send('click', point)
      // A notice that appears late moves the page.
      if (!(await this.evaluate(() => globalThis.isHit))) throw new Error(`the click missed ${selector}`)
    }, WAIT)
  }

  /** Waits until the focus is in an element that matches. */
  hasFocusIn(selector: string): Promise<void> {
    return expect.poll(() => this.evaluate(isFocused, selector), { message: selector }).toBe(true)
  }

  /** Presses a key for each character, wherever the focus is: Enter for `\n`, Tab for `\t`, and Backspace for `\b`. */
  async type(text: string): Promise<void> {
    // WebKit queues keys, so a later click would overtake them.
    await Promise.all([this.evaluate(keysReleased, text.length), this.browser.send('type', text)])
  }

  /** Types in the plan's text, after these words. */
  async typeAfter(words: string, keys: string): Promise<void> {
    await this.showsText(words)
    expect(await this.evaluate(selectEndOf, words), words).toBe(true)
    await this.type(keys)
  }

  quit(): Promise<void> {
    return this.browser.quit()
  }
}
