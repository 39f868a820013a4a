import { readFile } from 'node:fs/promises'
import type { Locator, Page } from 'playwright-core'
import { choose } from './controls.ts'
import { Confirmation, Dialog } from './dialogs.ts'
import { Screen } from './screen.ts'
import { TaskTable } from './taskTable.ts'

/** 年历 at full width. */
export class YearPage extends Screen {
  readonly entries = this.root.locator('.year-entry')
  readonly mineFilter = this.button('我的')
  readonly feeds = new Dialog(this.page)
  readonly createFeedButtons = this.feeds.button('生成链接')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  /** From the menu of 执行, or else from the task table. */
  async open(): Promise<void> {
    if (this.page.url().endsWith('/progress')) {
      await this.click('记录、简报和总结')
      return this.pickFromMenu('年历')
    }
    const table = new TaskTable(this.page)
    await table.openTab()
    await table.viewButton.click()
    await this.pickFromMenu(/年历|年曆|Year view/u)
  }

  month(content: RegExp): Locator {
    return this.root.getByRole('row', { name: content })
  }

  filterBySection(label: string): Promise<void> {
    return choose(this.field('章节'), label)
  }

  openFeeds(): Promise<void> {
    return this.button('订阅日历').click()
  }

  /** Returns the URL of the first kind of feed. */
  async createFeed(): Promise<string> {
    await this.createFeedButtons.first().click()
    return this.feeds.root.getByRole('textbox', { name: '订阅链接' }).inputValue()
  }

  /** Returns the text of the first kind of feed's file. */
  async downloadFeed(): Promise<string> {
    const button = this.feeds.button('下载日历文件').first()
    const [file] = await Promise.all([this.page.waitForEvent('download'), button.click()])
    return readFile(await file.path(), 'utf8')
  }

  async revokeFeed(): Promise<void> {
    await this.feeds.button('停用链接').click()
    await new Confirmation(this.page).submit()
  }
}
