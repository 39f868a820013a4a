/** The line menu and the sum menu. */
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { Editor } from './editor.ts'
import { type Name, Region } from './region.ts'

/** The step that lists a section's sums with ticks. */
export class SectionSums extends Region {
  readonly status = this.root.getByRole('status')

  constructor(page: Page) {
    super(page.locator('.section-sums'))
  }

  checkbox(name: Name): Locator {
    return this.root.getByRole('checkbox', { name })
  }

  /** The sums that are ticked, or those that are not. */
  sums(checked: boolean): Promise<string[]> {
    const has = this.page.getByRole('checkbox', { checked })
    return this.root.locator('label', { has }).locator('b').allTextContents()
  }

  confirm(): Promise<void> {
    return this.root.locator('.primary').click()
  }
}

/** Whichever of the two menus is open, in the text or in the table. */
export class Answers extends Region {
  readonly section = new SectionSums(this.page)
  readonly total = this.page.locator('.form-popup input')
  private readonly editor = new Editor(this.page)

  constructor(page: Page) {
    super(page.getByRole('menu'))
  }

  /** Opens the menu of the line that has these words. */
  async openLine(words: string): Promise<void> {
    await this.editor.selectAfter(words)
    await this.openAtCursor()
  }

  async openAtCursor(): Promise<void> {
    await this.editor.cursorSettled()
    await this.page.keyboard.press('Alt+Shift+Enter')
    await this.root.waitFor()
  }

  /** Opens the menu of the selection from its toolbar. */
  async openSelection(): Promise<void> {
    await this.page.locator('.toolbar > [aria-haspopup=menu]').click()
    await this.root.waitFor()
  }

  /** Opens a sum's menu from that of its line. */
  async openSum(words: string): Promise<void> {
    await this.openLine(words)
    await this.item(words).and(this.root.locator('[aria-haspopup]')).click()
    await this.root.and(this.page.getByRole('menu', { name: words })).waitFor()
  }

  /** `group` tells a heading's answers from its section's. */
  option(name: Name, group?: Name): Locator {
    const scope = group === undefined ? this.root : this.root.getByRole('group', { name: group })
    return scope.getByRole('menuitemradio', { name, exact: true }).first()
  }

  item(name: Name): Locator {
    return this.root.getByRole('menuitem', { name })
  }

  /** The answers on offer, with a tick after the present state. */
  options(): Promise<string[]> {
    return this.root
      .getByRole('menuitemradio')
      .evaluateAll((all) => all.map((one) => one.textContent + (one.ariaChecked === 'true' ? ' ✓' : '')))
  }

  async choose(name: Name, group?: Name): Promise<void> {
    await this.option(name, group).click()
    await this.root.waitFor({ state: 'detached' })
  }

  /** Says what the line with these words is. */
  async setLine(words: string, answer: Name): Promise<void> {
    await this.openLine(words)
    await this.choose(answer)
  }

  async setSum(words: string, answer: Name): Promise<void> {
    await this.openSum(words)
    await this.choose(answer)
  }

  async close(): Promise<void> {
    await expect.poll(() => this.root.evaluate((menu) => menu.contains(document.activeElement))).toBe(true)
    await this.page.keyboard.press('Escape')
    await this.root.waitFor({ state: 'detached' })
  }

  /** The sums that wait for an answer in the text. */
  undecided(): Promise<string[]> {
    return this.editor.find('.sum-undecided').allTextContents()
  }
}
