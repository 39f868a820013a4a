import type { Locator, Page } from 'playwright-core'
import { dismiss } from './controls.ts'
import { type Name, Region } from './region.ts'

const MORE = /^(更多|More)$/u
const OTHER_STEPS = /^(其他步骤|其他步驟|Other steps)$/u

/** What surrounds every tab of a plan: header, tabs, stage bar and the rail of panels. */
export class Shell extends Region {
  readonly header = new Region(this.root.locator('.plan-header'))
  readonly stageBar = new Region(this.root.locator('section.plan-stage'))
  readonly status = this.stageBar.root.locator('.stage-status > :first-child')
  readonly phase = this.stageBar.root.locator('[aria-current=step]')
  readonly nextStep = this.stageBar.root.locator('.primary')
  readonly details = new Region(this.root.locator('.stage-details'))
  readonly rail = new Region(this.root.locator('.plan-rail'))
  /** Present once the controls around the text have loaded. */
  readonly controls = this.root.locator('.plan-panel')
  readonly moreButton = this.header.button(MORE)

  constructor(page: Page) {
    super(page.locator('body'))
  }

  tab(name: Name): Locator {
    return this.header.root.getByRole('link', { name })
  }

  /** Starts a step from its button or, if it has none now, from the stage bar's menu. */
  async startStep(name: Name): Promise<void> {
    await this.pick(this.stageBar.button(name, { exact: true }), this.stageBar.button(OTHER_STEPS), name)
  }

  /** An action of the header, or of its menu. */
  async act(name: Name): Promise<void> {
    await this.pick(this.header.button(name), this.moreButton, name)
  }

  /** From the rail, or else from the header. Leaves an open panel open. */
  async openPanel(name: Name): Promise<void> {
    const opener = this.button(name).and(this.root.locator('[data-opens]'))
    await this.controls.waitFor({ state: 'attached' })
    if (!(await opener.isVisible())) await this.pick(opener, this.moreButton, name)
    else if ((await opener.getAttribute('aria-expanded')) === 'false') await opener.click()
  }

  closePanel(): Promise<void> {
    return this.button(/^(收起侧栏|收合側欄|Hide the panel)$/u).click()
  }

  async openDetails(): Promise<Region> {
    await this.status.and(this.root.getByRole('button')).click()
    return this.details
  }

  /** The names of the visible buttons, links and fields around the text. The outline and the headings' buttons repeat the text. */
  controlNames(): Promise<string[]> {
    return this.root
      .locator(
        '.plan :is(button, a, input, summary):visible:not(.tiptap *, .plan-outline *, .section-button, [aria-hidden=true])',
      )
      .evaluateAll((all) => all.map((one) => one.getAttribute('aria-label') ?? one.textContent))
  }

  /** Waits for the button or the menu item, as either may appear only when an event arrives. */
  private async pick(button: Locator, menu: Locator, name: Name): Promise<void> {
    await button.or(menu).first().waitFor()
    if (!(await button.isVisible())) {
      await menu.click()
      const item = this.page.getByRole('menuitem', { name })
      await item.or(button).first().waitFor()
      if (await item.first().isVisible()) return item.first().click()
      await dismiss(this.page, 'menu')
    }
    await button.click()
  }
}
