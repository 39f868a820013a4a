import type { Locator, Page } from 'playwright-core'
import { Screen } from './screen.ts'

/** One member's half of the demo. */
class DemoDevice extends Screen {
  readonly offline = this.root.getByRole('switch')
  readonly app = new Screen(this.root.frameLocator('iframe').locator('body'))
  readonly editor = new Screen(this.app.root.locator('.tiptap'))
  readonly panel = new Screen(this.app.root.locator('.plan-panel'))
  readonly total = new Screen(this.app.root.locator('.task-total'))
  readonly conflict = new Screen(this.app.root.locator('.review-card'))

  /** The budget of the task table's row with these words. */
  budgetCell(text: string): Locator {
    return this.app.root.locator('.task-row', { hasText: text }).locator('[data-cell="budget"]')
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
  readonly left = new DemoDevice(this.root.locator('.demo-device').first())
  readonly right = new DemoDevice(this.root.locator('.demo-device').nth(1))
  readonly paper = new Screen(this.root.locator('#paper'))

  constructor(page: Page) {
    super(page.locator('body'))
  }
}
