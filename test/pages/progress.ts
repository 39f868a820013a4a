import type { Locator, Page } from 'playwright-core'
import { Dialog } from './dialogs.ts'
import type { Name } from './region.ts'
import { Screen } from './screen.ts'
import { Shell } from './shell.ts'

export class ReportForm extends Dialog {
  readonly note = this.field(/情况说明|情況說明/u)
  readonly sentence = this.field('总结里这样写')
  readonly amount = this.root.getByRole('spinbutton').first()
  readonly shareFiles = this.root.getByRole('checkbox', { name: /附件[给給]所有/u })

  attach(files: Record<string, Buffer>): Promise<void> {
    return this.root.locator('input[type=file]').setInputFiles(
      Object.entries(files).map(([name, buffer]) => ({
        name,
        mimeType: name.endsWith('.png') ? 'image/png' : 'image/jpeg',
        buffer,
      })),
    )
  }
}

/** 执行情况, and the due work that the home page lists. */
export class ProgressPage extends Screen {
  readonly form = new ReportForm(this.page)
  readonly pendingNote = this.root.locator('.progress-pending')
  readonly selectAll = this.root.getByRole('checkbox', { name: '全选', exact: true })
  readonly rows = this.root.locator('.tracked')
  readonly ledger = this.root.locator('.ledger').first().getByRole('row')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  /** From the plan. */
  open(): Promise<void> {
    return new Shell(this.page).tab(/执行|Progress/u).click()
  }

  backToPlan(): Promise<void> {
    return new Shell(this.page).tab('正文').click()
  }

  /** The button that opens a row's reports, here or on the home page. */
  row(name: Name): Locator {
    return this.root.locator('.tracked-main, .due-row button').filter({ hasText: name }).last()
  }

  /** A row of the tracking list with its controls. */
  line(name: Name): Screen {
    return new Screen(this.root.locator('.tracked').filter({ has: this.page.getByText(name) }))
  }

  card(name: Name): Locator {
    return this.root.locator('.progress-cards button').filter({ hasText: name })
  }

  async pickFromRowMenu(row: Name, item: Name): Promise<void> {
    await this.line(row).button('更多').click()
    await this.pickFromMenu(item)
  }

  /** Opens a row's fields and types into the first, without saving. */
  async write(row: Name, sentence: string): Promise<void> {
    await this.line(row).button('写一句').click()
    await this.page.keyboard.insertText(sentence)
  }

  async reportAmount(goal: string, amount: number): Promise<void> {
    await this.row(goal).click()
    // A goal's first report asks how it counts.
    const adding = this.form.field(/累计相加|Add up/u)
    await adding.or(this.form.amount).first().waitFor()
    if (await adding.isVisible()) await adding.check()
    await this.form.amount.fill(String(amount))
    await this.form.submit()
  }

  /** Corrects the only report of a goal. */
  async correctAmount(goal: string, amount: number): Promise<void> {
    await this.row(goal).click()
    await this.form.click('更正')
    await this.field('本次新增').fill(String(amount))
    await this.form.click('保存')
    await this.form.click('取消')
  }

  async postpone(task: string, reason: string): Promise<void> {
    await this.row(task).click()
    await this.form.radio('已延期').check()
    await this.form.field('原因').fill(reason)
    await this.form.submit()
  }

  selfScore(goal: string): Locator {
    return this.field(`自评：${goal}`)
  }

  attachment(name: string): Locator {
    return this.root.getByRole('img', { name })
  }

  /** In a summary, follows a figure's link to its reports, which open in a new tab. */
  async openSourceOf(figure: Locator): Promise<ProgressPage> {
    await figure.click()
    const [tab] = await Promise.all([
      this.page.context().waitForEvent('page'),
      this.root.locator('.link-tools a').click(),
    ])
    return new ProgressPage(tab)
  }
}
