import type { Page } from 'playwright-core'
import { download } from './controls.ts'
import { Region } from './region.ts'

/** 导出 in the head of the task table, in any language. */
export class TaskTableExport extends Region {
  constructor(page: Page) {
    super(page.getByRole('button', { name: /^(导出任务分解表|匯出任務分解表|Export the task table)$/u }))
  }

  async download(format: 'Excel' | 'Word'): Promise<Buffer> {
    await this.root.click()
    return download(this.page.getByRole('menuitem', { name: format }))
  }
}
