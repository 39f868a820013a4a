import type { Locator, Page } from 'playwright-core'
import { clipboardText } from './controls.ts'
import { Confirmation, Dialog } from './dialogs.ts'
import { Screen } from './screen.ts'
import { MaterialsPage } from './materials.ts'
import { Shell } from './shell.ts'

/** 征求意见: its deadline, reminders, answers and report. */
export class Consultation extends Screen {
  readonly dialog = new Dialog(this.page)
  readonly deadline = this.dialog.field('截止日期')
  readonly message = this.dialog.root.locator('.group-message')
  readonly requests = new Screen(this.page.getByRole('region', { name: '进入申请' }))
  readonly searchBox = this.dialog.root.getByRole('searchbox')
  readonly reason = this.dialog.field('理由')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  openForm(): Promise<void> {
    return new Shell(this.page).startStep('征求意见')
  }

  openReaders(): Promise<void> {
    return new Shell(this.page).startStep('提醒未读的人')
  }

  /** Returns the clipboard. */
  async copyReminder(): Promise<string> {
    await this.dialog.field('在消息中列出未读人员').check()
    await this.dialog.click('复制')
    await this.shows('已复制')
    return clipboardText(this.page)
  }

  /** Starts it with the defaults, and returns the link in the message. */
  async start(): Promise<string> {
    await this.openForm()
    await this.dialog.click('开始征求意见')
    return (await this.message.innerText()).split('\n')[1] ?? ''
  }

  /** Selects all listed comments, which must be `count`, and picks a verdict. */
  async selectAll(count: number, verdict: string): Promise<void> {
    await this.dialog.field(`全选（${count}）`).check()
    await this.dialog.radio(verdict).check()
  }

  answerButton(count: number): Locator {
    return this.dialog.button(`答复所选（${count}）`)
  }

  openReport(): Promise<void> {
    return new MaterialsPage(this.page).open()
  }

  downloadReport(): Promise<Buffer> {
    return new MaterialsPage(this.page).download('采纳情况表')
  }

  async returnToDraft(): Promise<void> {
    await new Shell(this.page).startStep('群消息和截止日期')
    await this.click('退回起草')
    await new Confirmation(this.page).submit()
  }
}
