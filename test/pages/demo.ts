import type { Page } from 'playwright-core'
import { Screen } from './screen.ts'

/** One member's screen in the demo. */
class DemoDevice extends Screen {
  readonly offline = this.root.getByRole('switch')
  readonly app = new Screen(this.root.frameLocator('iframe').locator('body'))
  readonly editor = new Screen(this.app.root.locator('.tiptap'))
  readonly margin = new Screen(this.app.root.locator('.comment-margin'))
  readonly sheet = new Screen(this.app.root.locator('.comment-sheet'))

  /** The task table's row with these words. */
  row(text: string): Screen {
    return new Screen(this.app.root.locator('.task-row', { hasText: text }))
  }

  /** Clicks behind the last word of the paragraph with this text. */
  async clickAtEnd(text: string): Promise<void> {
    const paragraph = this.editor.root.locator('[data-id]', { hasText: text })
    // The paragraph's box also holds its chips.
    const position = await paragraph.evaluate((element) => {
      const range = new Range()
      range.selectNodeContents(element.lastChild ?? element)
      const [words, box] = [
        [...range.getClientRects()].at(-1) ?? new DOMRect(),
        element.getBoundingClientRect(),
      ]
      return { x: words.right - box.left + 2, y: words.top - box.top + words.height / 2 }
    })
    await paragraph.click({ position })
  }

  /** Presses a heading's comment button as soon as one is drawn, sooner than a click from outside the page can. */
  async pressFirstBubble(): Promise<void> {
    await this.app.root.evaluate(async (body) => {
      const find = () => body.querySelector<HTMLElement>('[data-placed] .section-button')
      while (!find()?.checkVisibility({ visibilityProperty: true })) await new Promise(requestAnimationFrame)
      find()?.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }))
      find()?.click()
    })
  }

  /** Waits until the demo's script in this frame has run `count` more times. It reports after each run. */
  async reported(count: number): Promise<void> {
    await this.root.locator('iframe').evaluate(
      (frame: HTMLIFrameElement, wanted) =>
        new Promise<void>((resolve) => {
          let seen = 0
          addEventListener('message', ({ source }) => {
            if (source === frame.contentWindow && ++seen === wanted) resolve()
          })
        }),
      count,
    )
  }

  /** Replaces a goal's figure from the keyboard. `reading` is its underlined words up to the figure's end. */
  async retype(reading: string, figure: string): Promise<void> {
    await this.editor.root.focus()
    await this.editor.text(reading).evaluate(
      (element, { words, length }) => {
        const node = element.lastChild
        const end = (node?.textContent ?? '').indexOf(words) + words.length
        if (node !== null) getSelection()?.setBaseAndExtent(node, end - length, node, end)
      },
      { words: reading, length: figure.length },
    )
    await this.page.keyboard.insertText(figure)
  }
}

export class DemoPage extends Screen {
  readonly prompt = new Screen(this.root.getByRole('status'))
  readonly chair = new DemoDevice(this.root.locator('.demo-device').first())
  readonly member = new DemoDevice(this.root.locator('.demo-device').nth(1))
  readonly paper = new Screen(this.root.frameLocator('#paper').locator('body'))
  readonly ticks = this.root.locator('.demo-steps').getByRole('img')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  /** Waits for the instruction with these words, and returns what it sets in bold: labels, and what to type. */
  async instruction(words: string): Promise<string[]> {
    await this.prompt.shows(words)
    return this.prompt.root.locator('b').allInnerTexts()
  }
}
