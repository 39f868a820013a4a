/** Generic controls and focus. Tests pick options only through `choose`, so the select can be replaced here. */
import { buffer } from 'node:stream/consumers'
import type { Locator, Page } from 'playwright-core'

/** Picks the option with this label. */
export async function choose(select: Locator, optionLabel: string | RegExp): Promise<void> {
  await select.click()
  const list = select.page().getByRole('listbox')
  await list.getByRole('option', { name: optionLabel, exact: true }).click()
  await list.waitFor({ state: 'hidden' })
}

/** Closes a menu or a select's list. It opens a frame after the click, and an earlier Escape would miss it. */
export async function dismiss(page: Page, role: 'menu' | 'listbox'): Promise<void> {
  const popup = page.getByRole(role)
  await popup.and(page.locator(':focus-within')).waitFor()
  await page.keyboard.press('Escape')
  await popup.waitFor({ state: 'hidden' })
}

/** The label of the selected option. */
export const chosen = (select: Locator): Promise<string> => select.evaluate((element) => element.textContent)

/** Whether the element or one of its descendants has the focus. */
export const hasFocus = (locator: Locator): Promise<boolean> =>
  locator.evaluate((element) => element.contains(document.activeElement))

export const focusedText = (page: Page): Promise<string> =>
  page.evaluate(() => document.activeElement?.textContent ?? '')

/** Whether the element's centre is on screen and not covered. */
export const isReachable = (locator: Locator): Promise<boolean> =>
  locator.evaluate((element) => {
    const { left, top, width, height } = element.getBoundingClientRect()
    return element.contains(document.elementFromPoint(left + width / 2, top + height / 2))
  })

/** The natural width of each image, which is 0 until it is decoded. */
export const imageWidths = (images: Locator): Promise<number[]> =>
  images.evaluateAll((all: HTMLImageElement[]) => all.map((image) => image.naturalWidth))

export type Box = { x: number; y: number; width: number; height: number; right: number; bottom: number }

/** The bounding box of a visible element. */
export async function boxOf(locator: Locator): Promise<Box> {
  const box = await locator.boundingBox()
  if (box === null) throw new Error(`not visible: ${locator.toString()}`)
  return { ...box, right: box.x + box.width, bottom: box.y + box.height }
}

/** Clicks a button or link and returns the file that it downloads. */
export async function download(trigger: Locator): Promise<Buffer> {
  const [file] = await Promise.all([trigger.page().waitForEvent('download'), trigger.click()])
  return buffer(await file.createReadStream())
}

/** Reads the clipboard from a paste that the page does not see, because plain http has no clipboard API. */
export async function clipboardText(page: Page): Promise<string> {
  const paste = await page.evaluateHandle(() => ({
    text: new Promise<string>((resolve) => {
      const read = (event: ClipboardEvent): void => {
        event.preventDefault()
        event.stopImmediatePropagation()
        resolve(event.clipboardData?.getData('text/plain') ?? '')
      }
      addEventListener('paste', read, { capture: true, once: true })
    }),
  }))
  await page.keyboard.press('ControlOrMeta+v')
  return paste.evaluate(({ text }) => text)
}

const CONTROLS = `button, a[href], input, select, textarea, summary, [contenteditable=true],
  [role=button], [role=link], [role=tab], [role=checkbox], [role=combobox], [data-short=true]`

/** The names of all controls that are drawn on the screen, even in part, and are not inside `except`. */
export const controlsOnScreen = (page: Page, except: string): Promise<string[]> =>
  page.locator(CONTROLS).evaluateAll(
    (all, skipped) =>
      all
        .filter((control) => {
          const { top, bottom } = control.getBoundingClientRect()
          return !control.closest(skipped) && control.checkVisibility() && bottom > 0 && top < innerHeight
        })
        .map((control) => control.ariaLabel ?? control.textContent),
    except,
  )

/** Counts clicks and taps, until the returned function is called. */
export async function countClicks(page: Page): Promise<() => Promise<number>> {
  const counter = await page.evaluateHandle(() => {
    const state = { clicks: 0, listening: new AbortController() }
    addEventListener('pointerdown', () => state.clicks++, { capture: true, signal: state.listening.signal })
    return state
  })
  return () => counter.evaluate(({ clicks, listening }) => (listening.abort(), clicks))
}
