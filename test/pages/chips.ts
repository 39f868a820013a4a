/** The chips beside the lines of the text. */
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { Editor } from './editor.ts'
import { type Name, Region } from './region.ts'

/** The region is the editor that a chip opens. */
export class Chips extends Region {
  readonly input = this.root.locator('> input')
  /** Stands at the cursor's line, if that is no row. */
  readonly offer = this.page.locator('.line-offer button[aria-haspopup]')
  private readonly editor = new Editor(this.page)

  constructor(page: Page) {
    super(page.locator('.chip-anchor > form'))
  }

  /** The paragraph that has these words. */
  line(text: Name): Locator {
    return this.editor.find('[data-chips]', text).first()
  }

  chip(text: Name, words: string): Locator {
    return this.line(text).locator(`.row-chip[data-words="${words}"]`)
  }

  /** What a paragraph's chips say, a line for each row. */
  of(text: Name): Promise<string[]> {
    return this.line(text)
      .locator('.chip-line')
      .evaluateAll((lines) =>
        lines.map((line) =>
          [...line.querySelectorAll<HTMLElement>('.row-chip:not(.chip-more)')]
            .filter(({ offsetWidth }) => offsetWidth > 0)
            .map(({ dataset }) => dataset['words'])
            .join(' | '),
        ),
      )
  }

  /** The words of all chips that have a value. */
  values(): Promise<string[]> {
    return this.wordsOf('.row-chip:not(.chip-empty, .chip-more)')
  }

  dashed(): Promise<string[]> {
    return this.wordsOf('.chip-asks')
  }

  /** The lines and table rows whose chips show a goal, a task or a cost. */
  rows(): Promise<string[]> {
    return this.editor
      .find('[data-chips]')
      .filter({
        has: this.page
          .locator('.chip-more, .chip-kind')
          .and(this.page.getByTitle(/(?<!普通文字|Plain text)$/u)),
      })
      .evaluateAll((all) => all.map((one) => (one.closest('tr') ?? one).textContent))
  }

  subtotals(): Promise<string[]> {
    return this.editor
      .find('.month-heading + *')
      .evaluateAll((all) => all.map(({ dataset }) => dataset['subtotal'] ?? ''))
  }

  /** An empty chip shows only with the cursor in its line. */
  async open(text: Name, words: string): Promise<void> {
    const [line, chip] = [this.line(text), this.chip(text, words)]
    await chip.waitFor({ state: 'attached' })
    await line.hover({ position: { x: 60, y: 12 } })
    if (!(await chip.isVisible())) await line.click({ position: { x: 60, y: 12 } })
    await chip.click()
  }

  /** Opens the menu of a line's first dashed sum, and chooses from it. */
  async answer(text: Name, answer: string): Promise<void> {
    await this.line(text).locator('.chip-asks').first().click()
    await this.page.getByRole('menu').getByText(answer, { exact: true }).click()
  }

  /** Types a value in the place of a chip. */
  async set(text: Name, words: string, value: string): Promise<void> {
    await this.open(text, words)
    await this.input.fill(value)
    await this.input.press('Enter')
    await expect.poll(() => this.root.count()).toBe(0)
  }

  private wordsOf(selector: string): Promise<string[]> {
    return this.editor.find(selector).evaluateAll((all) => all.map(({ dataset }) => dataset['words'] ?? ''))
  }
}
