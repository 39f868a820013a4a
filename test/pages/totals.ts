import type { Page } from 'playwright-core'
import { Region } from './region.ts'
import { TaskTable } from './taskTable.ts'

type Answer = 'added' | 'included'

/** The card or strip of totals beside the text, and the switch at the foot of the budget. */
export class Totals extends Region {
  readonly foot = new Region(this.page.locator('.budget-foot'))

  constructor(page: Page) {
    super(page.locator('.plan-totals'))
  }

  /** Each figure after its name. */
  figures(): Promise<string[]> {
    return this.root.locator('.plan-figure').allTextContents()
  }

  async combine(answer: Answer): Promise<void> {
    await this.foot.root.getByRole('button').click()
    await this.page.getByRole('menuitemradio').nth(['added', 'included'].indexOf(answer)).click()
    await this.page.getByRole('menu').waitFor({ state: 'detached' })
  }

  /** Follows the table's note to the switch, answers, and goes back. */
  async combineFromTable(answer: Answer): Promise<void> {
    const table = new TaskTable(this.page)
    await table.root.locator('.task-money button').click()
    await this.combine(answer)
    await table.openTab()
  }
}
