import type { Locator, Page } from 'playwright-core'
import { Confirmation, Dialog } from './dialogs.ts'
import type { Name } from './region.ts'
import { Screen } from './screen.ts'

/** The list of plans, with search, templates, the trash and 等我处理. */
export class HomePage extends Screen {
  readonly title = this.heading('工作计划')
  readonly planTitles = this.root.locator('.home-title')
  readonly current = new Screen(this.root.getByRole('region', { name: '当前计划' }))
  readonly documents = new Screen(this.root.locator('.home-plans'))
  readonly inbox = this.root.getByRole('region', { name: '等我处理' }).getByRole('link')
  readonly searchBox = this.root.getByRole('searchbox')
  readonly searchHits = this.root.locator('.search-plan li')
  readonly list = new Screen(this.root.getByRole('main'))
  readonly trash = new Dialog(this.page)

  constructor(page: Page) {
    super(page.locator('body'))
  }

  committeeName(name: string): Locator {
    return this.root.locator('.home-committee', { hasText: name })
  }

  openPlan(title: Name): Promise<void> {
    return this.documents.hyperlink(title).click()
  }

  openCommittee(): Promise<void> {
    return this.hyperlink(/^成员$/u).click()
  }

  /** Picks a template, or another entry of 新建计划. */
  async newPlan(entry: Name): Promise<void> {
    await this.click('新建计划')
    await this.pickFromMenu(entry)
  }

  async deleteOnlyTemplate(): Promise<void> {
    await this.newPlan('管理模板')
    await new Dialog(this.page).click('删除')
    await new Confirmation(this.page).submit()
  }

  async copyPlan(title: string): Promise<void> {
    await this.click(`“${title}”的操作`)
    await this.pickFromMenu('创建副本')
    await this.documents.hyperlink(`${title}（副本）`).waitFor()
  }

  async selectPlans(name: string): Promise<void> {
    for (const box of await this.checkbox(name).all()) await box.check()
  }

  async deleteSelected(): Promise<void> {
    await this.click('删除')
    await new Confirmation(this.page).submit()
  }

  /** Leaves the trash open. */
  async restorePlan(title: string): Promise<void> {
    await this.click('回收站')
    await this.trash.click(`恢复 ${title}`)
    await this.shows('已恢复')
  }
}
