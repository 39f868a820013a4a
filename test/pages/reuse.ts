import type { Page } from 'playwright-core'
import { Screen } from './screen.ts'

/** Reusing a plan: next year's draft, and templates. */
export class Reuse extends Screen {
  /** The marks in a new draft that ask for a review. */
  readonly draftNotes = this.root.locator('.draft-note')

  constructor(page: Page) {
    super(page.locator('body'))
  }

  previewNextYear(): Promise<void> {
    return this.click('起草下一年度计划')
  }

  startDraft(): Promise<void> {
    return this.click('开始起草')
  }

  async saveAsTemplate(name: string): Promise<void> {
    await this.click('沿用这份计划')
    await this.pickFromMenu('存为模板')
    await this.field('模板名称').fill(name)
    await this.click('保存')
    await this.shows('已存为模板')
  }
}
