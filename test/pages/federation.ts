import type { Page } from 'playwright-core'
import { choose, download } from './controls.ts'
import { Screen } from './screen.ts'

/** 上级视图, a submission in it, and a committee's side of submitting. */
export class FederationPage extends Screen {
  readonly committees = this.root.locator('.federation-table tbody th')
  readonly submittedImage = this.root.locator('article img')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  open(): Promise<void> {
    return this.hyperlink('上级视图').last().click()
  }

  async createInvitation(): Promise<string> {
    await this.click('邀请基层工会')
    await this.click('生成链接和二维码')
    return this.field('邀请链接').inputValue()
  }

  async shareTemplate(name: string): Promise<void> {
    await this.click('管理')
    await this.pickFromMenu('下发模板')
    await this.checkbox(name).click()
    await this.click('关闭')
  }

  async setDeadline(category: string, date: string): Promise<void> {
    await this.click('截止日期')
    await this.root.getByRole('dialog').getByLabel(category).fill(date)
    await this.click('保存')
  }

  async reminder(): Promise<string> {
    await this.click('催报')
    const text = await this.root.getByRole('dialog').getByRole('textbox').inputValue()
    await this.click('关闭')
    return text
  }

  async resubmit(): Promise<void> {
    await this.click('重新报送')
    await this.root.getByRole('alertdialog').getByRole('button', { name: '重新报送' }).click()
  }

  async submitPlan(): Promise<void> {
    await this.click('报送上级')
    await this.click('报送')
  }

  async score(goal: string, points: string): Promise<void> {
    await this.tabButton('评分').click()
    await this.field(goal).fill(points)
    await this.click('保存评分')
  }

  async explainDeduction(reason: string): Promise<void> {
    await this.shows('写明扣分原因后')
    await this.field('考评扣分原因').fill(reason)
  }

  filter(label: string): Promise<void> {
    return choose(this.field('显示'), label)
  }

  download(button: string): Promise<Buffer> {
    return download(this.button(button, { exact: true }))
  }
}
